package dev.rekindle.common.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations: {@code 500ms}, {@code 90s}, {@code 1h30m}, {@code 1.5h}, {@code 2d}, {@code 0}. */
public final class DurationParser {
    private static final Pattern PART = Pattern.compile("([0-9]{1,9}(?:\\.[0-9]+)?)(ms|s|m|h|d|w)");
    private static final Pattern WHOLE = Pattern.compile("(?:" + PART.pattern() + "){1,6}");

    private DurationParser() {}

    /** Parses a duration. Throws {@link IllegalArgumentException} for invalid input. */
    public static Duration parse(String text) {
        if (text.equals("0")) {
            return Duration.ZERO;
        }
        if (!WHOLE.matcher(text).matches()) {
            throw new IllegalArgumentException("'" + text + "' is not a duration such as 90s, 10m or 2h");
        }
        Duration sum = Duration.ZERO;
        Matcher parts = PART.matcher(text);
        while (parts.find()) {
            BigDecimal millis = new BigDecimal(parts.group(1)).multiply(BigDecimal.valueOf(millis(parts.group(2))));
            sum = sum.plusMillis(millis.longValue());
        }
        return sum;
    }

    private static long millis(String unit) {
        return switch (unit) {
            case "ms" -> 1;
            case "s" -> 1_000;
            case "m" -> 60_000;
            case "h" -> 3_600_000;
            case "d" -> 86_400_000;
            default -> 7 * 86_400_000L;
        };
    }
}
