package dev.rekindle.kubectl.terminal;

import dev.rekindle.common.text.DurationParser;
import java.time.Duration;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/** Reads durations as kubectl does, such as {@code 1m30s}, and also days. A bare number means seconds. */
public final class DurationConverter implements CommandLine.ITypeConverter<Duration> {
    @Override
    public Duration convert(String value) {
        try {
            return DurationParser.parse(value.matches("\\d+") ? value + "s" : value);
        } catch (IllegalArgumentException _) {
            throw new TypeConversionException("'" + value + "' is not a duration such as 30s, 5m or 1h30m");
        }
    }
}
