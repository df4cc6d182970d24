package dev.rekindle.api.schema;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses Kubernetes durations ({@code 90s}, {@code 1h30m}, {@code 1.5h}) and whole days ({@code 30d}). */
public final class DurationText {
    private static final Pattern DAYS = Pattern.compile("([0-9]{1,4})d");
    private static final Pattern WHOLE = Pattern.compile("(?:[0-9]+(?:\\.[0-9]+)?(?:ms|s|m|h))+");
    private static final Pattern PART = Pattern.compile("([0-9]+(?:\\.[0-9]+)?)(ms|s|m|h)");
    private static final int MAX_LENGTH = 32;

    private DurationText() {}

    /** Parses a duration. Throws {@link IllegalArgumentException} with the text and the expected format. */
    public static Duration parse(String text) {
        Matcher days = DAYS.matcher(text);
        if (days.matches()) {
            return Duration.ofDays(Integer.parseInt(days.group(1)));
        }
        if (text.length() > MAX_LENGTH || !WHOLE.matcher(text).matches()) {
            throw new IllegalArgumentException("'" + text.substring(0, Math.min(text.length(), MAX_LENGTH))
                    + "' is not a duration such as 90s, 10m or 1h30m");
        }
        Duration sum = Duration.ZERO;
        Matcher parts = PART.matcher(text);
        while (parts.find()) {
            sum = sum.plus(Duration.ofNanos(new BigDecimal(parts.group(1))
                    .multiply(BigDecimal.valueOf(nanos(parts.group(2))))
                    .setScale(0, RoundingMode.DOWN)
                    .longValueExact()));
        }
        return sum;
    }

    private static long nanos(String unit) {
        return switch (unit) {
            case "ms" -> 1_000_000L;
            case "s" -> 1_000_000_000L;
            case "m" -> 60_000_000_000L;
            case "h" -> 3_600_000_000_000L;
            default -> throw new IllegalArgumentException(unit);
        };
    }
}
