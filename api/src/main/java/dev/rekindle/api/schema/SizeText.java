package dev.rekindle.api.schema;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses Kubernetes sizes: whole bytes, with an optional decimal ({@code k}, {@code M}, {@code G}, {@code T}) or binary
 * ({@code Ki}, {@code Mi}, {@code Gi}, {@code Ti}) unit.
 */
public final class SizeText {
    private static final Pattern WHOLE = Pattern.compile("([1-9][0-9]{0,14})(k|M|G|T|Ki|Mi|Gi|Ti)?");
    private static final int MAX_LENGTH = 20;

    private SizeText() {}

    /** Parses a size in bytes. Throws {@link IllegalArgumentException} with the text and the expected format. */
    public static long parse(String text) {
        Matcher matcher = WHOLE.matcher(text);
        if (!matcher.matches()) {
            throw invalid(text, null);
        }
        String unit = matcher.group(2);
        try {
            return Math.multiplyExact(Long.parseLong(matcher.group(1)), unit == null ? 1 : bytes(unit));
        } catch (ArithmeticException e) {
            throw invalid(text, e);
        }
    }

    private static IllegalArgumentException invalid(String text, @Nullable Throwable cause) {
        return new IllegalArgumentException(
                "'" + text.substring(0, Math.min(text.length(), MAX_LENGTH)) + "' is not a size such as 500M or 100Gi",
                cause);
    }

    private static long bytes(String unit) {
        return switch (unit) {
            case "k" -> 1_000L;
            case "M" -> 1_000_000L;
            case "G" -> 1_000_000_000L;
            case "T" -> 1_000_000_000_000L;
            case "Ki" -> 1L << 10;
            case "Mi" -> 1L << 20;
            case "Gi" -> 1L << 30;
            case "Ti" -> 1L << 40;
            default -> throw new IllegalArgumentException(unit);
        };
    }
}
