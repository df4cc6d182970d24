package dev.rekindle.cli.terminal;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses a size: {@code 500MB} or {@code 500M} (powers of 1000), {@code 2GiB} or {@code 2Gi} (powers of 1024), or plain
 * bytes.
 */
public final class SizeConverter implements ITypeConverter<Long> {
    private static final Pattern SIZE = Pattern.compile("([0-9]{1,6})([kKMGT])(i?)B?");
    private static final Pattern BYTES = Pattern.compile("[0-9]{1,18}");
    private static final String UNITS = "KMGT";

    @Override
    public Long convert(String text) {
        if (BYTES.matcher(text).matches()) {
            return Long.valueOf(text);
        }
        Matcher parts = SIZE.matcher(text);
        if (!parts.matches()) {
            throw new TypeConversionException("'" + text + "' is not a size such as 500MB, 2GiB or 1TB");
        }
        long step = parts.group(3).isEmpty() ? 1000 : 1024;
        long size = Long.parseLong(parts.group(1));
        for (int i = 0; i <= UNITS.indexOf(parts.group(2).toUpperCase(Locale.ROOT)); i++) {
            size *= step;
        }
        return size;
    }
}
