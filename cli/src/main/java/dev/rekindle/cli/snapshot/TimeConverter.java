package dev.rekindle.cli.snapshot;

import dev.rekindle.common.text.DurationParser;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a positive duration: {@code 500ms}, {@code 90s}, {@code 1h30m}, {@code 2d}. */
public final class TimeConverter implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
        Duration time = any(text);
        if (!time.isPositive()) {
            throw new TypeConversionException(
                    "'" + text + "' is not a positive duration; use a value such as 90s, 10m or 2h");
        }
        return time;
    }

    /** Parses a duration that may be zero. */
    static Duration any(String text) {
        try {
            return DurationParser.parse(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(String.valueOf(e.getMessage()));
        }
    }
}
