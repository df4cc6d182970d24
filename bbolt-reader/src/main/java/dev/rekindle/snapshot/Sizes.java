package dev.rekindle.snapshot;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

/** Formats sizes for messages, in powers of 1000, as disks and stores do. Sizes below 1000 bytes are exact. */
public final class Sizes {
    private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB", "PB", "EB");
    private static final BigDecimal STEP = BigDecimal.valueOf(1000);

    private Sizes() {}

    /** Formats a size such as {@code 3.9 GB}. */
    public static String of(long bytes) {
        return format(bytes, RoundingMode.HALF_UP);
    }

    /** Formats a size that is needed. It is rounded up, so that providing it is enough. */
    public static String needed(long bytes) {
        return format(bytes, RoundingMode.CEILING);
    }

    /** Formats a size that is available. It is rounded down, so that it never looks like a larger size that is needed. */
    public static String available(long bytes) {
        return format(bytes, RoundingMode.FLOOR);
    }

    private static String format(long bytes, RoundingMode rounding) {
        int unit = 0;
        BigDecimal value = BigDecimal.valueOf(bytes);
        while (value.compareTo(STEP) >= 0) {
            unit++;
            value = BigDecimal.valueOf(bytes, 3 * unit).setScale(1, rounding);
        }
        return value.toPlainString() + " " + UNITS.get(unit);
    }
}
