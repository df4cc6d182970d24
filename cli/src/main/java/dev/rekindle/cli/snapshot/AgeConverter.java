package dev.rekindle.cli.snapshot;

import java.time.Duration;
import picocli.CommandLine.ITypeConverter;

/** Parses a duration like {@link TimeConverter}, but also accepts {@code 0} and {@code 0s}. */
public final class AgeConverter implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
        return TimeConverter.any(text);
    }
}
