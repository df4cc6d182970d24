package dev.rekindle.cli.terminal;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the output formats of etcdctl and etcdutl. All human-readable ones map to text. */
public final class WriteOutConverter implements ITypeConverter<Format> {
    @Override
    public Format convert(String text) {
        return switch (text) {
            case "json" -> Format.JSON;
            case "simple", "table", "fields", "text" -> Format.TEXT;
            default ->
                throw new TypeConversionException("'" + text + "' is not a supported format; use -o text or -o json");
        };
    }
}
