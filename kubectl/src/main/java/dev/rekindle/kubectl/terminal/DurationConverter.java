package dev.rekindle.kubectl.terminal;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/** Reads durations as kubectl does, such as {@code 1m30s}, and also days. A bare number means seconds. */
public final class DurationConverter implements CommandLine.ITypeConverter<Duration> {
    private static final Pattern PART = Pattern.compile("(\\d{1,9}(?:\\.\\d+)?)(ms|s|m|h|d)");
    private static final Map<String, Long> MILLIS =
            Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);

    @Override
    public Duration convert(String value) {
        String text = value.matches("\\d+") ? value + "s" : value;
        if (!text.matches("(" + PART + "){1,5}")) {
            throw new TypeConversionException("'" + value + "' is not a duration such as 30s, 5m or 1h30m");
        }
        return Duration.ofMillis(PART.matcher(text)
                .results()
                .mapToLong(part -> Math.round(
                        Double.parseDouble(part.group(1)) * Objects.requireNonNull(MILLIS.get(part.group(2)))))
                .sum());
    }
}
