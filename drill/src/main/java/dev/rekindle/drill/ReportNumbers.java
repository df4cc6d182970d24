package dev.rekindle.drill;

import dev.rekindle.common.text.ByteSize;
import java.util.Locale;

/** Formats numbers for the report. */
final class ReportNumbers {
    private ReportNumbers() {}

    /** {@code 1,234,567} */
    static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /** {@code 25 MB} */
    static String size(long bytes) {
        return ByteSize.of(bytes);
    }

    /** {@code 512 MB/s} */
    static String rate(long bytes, long nanos) {
        return ByteSize.of(Math.round(bytes / Math.max(nanos / 1e9, 1e-9))) + "/s";
    }
}
