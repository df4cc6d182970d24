package dev.rekindle.controller.status;

import java.util.List;
import java.util.Locale;

/** Formats text for a status. */
public final class StatusText {
    /** The maximum message length in the CRDs. */
    public static final int MAX_LENGTH = 4096;

    private static final String CUT = " … (cut)";

    private StatusText() {}

    /** Returns the text on one line without control characters, truncated to the maximum message length. */
    public static String truncate(String text) {
        return truncate(text, MAX_LENGTH);
    }

    /** Returns the text on one line without control characters, truncated to the given length. */
    public static String truncate(String text, int maxLength) {
        String line = text.replaceAll("\\p{Cntrl}+", " ").strip();
        if (line.length() <= maxLength) {
            return line;
        }
        int end = maxLength - CUT.length();
        return line.substring(0, Character.isHighSurrogate(line.charAt(end - 1)) ? end - 1 : end) + CUT;
    }

    /** Formats sizes in powers of 1000, as disks and stores do. */
    public static final class Sizes {
        private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB", "PB", "EB");
        private static final int STEP = 1000;

        private Sizes() {}

        /** Formats a size such as {@code 3.9 GB}. Sizes below 1000 bytes are exact. */
        public static String of(long bytes) {
            if (bytes < STEP) {
                return bytes + " " + UNITS.getFirst();
            }
            double value = bytes;
            int unit = 0;
            // 999,950 would be printed as 1000.0 of the smaller unit.
            while (value >= STEP - 0.05 && unit + 1 < UNITS.size()) {
                value /= STEP;
                unit++;
            }
            return String.format(Locale.ROOT, "%.1f %s", value, UNITS.get(unit));
        }
    }
}
