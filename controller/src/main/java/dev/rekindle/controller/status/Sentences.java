package dev.rekindle.controller.status;

/** Formats text for a status. */
public final class Sentences {
    /** The maximum message length in the CRDs. */
    public static final int LONGEST = 4096;

    private static final String CUT = " … (cut)";

    private Sentences() {}

    /** Returns the text on one line without control characters, truncated to the maximum message length. */
    public static String fitted(String text) {
        return fitted(text, LONGEST);
    }

    /** Returns the text on one line without control characters, truncated to the given length. */
    public static String fitted(String text, int longest) {
        String line = text.replaceAll("\\p{Cntrl}+", " ").strip();
        if (line.length() <= longest) {
            return line;
        }
        int end = longest - CUT.length();
        return line.substring(0, Character.isHighSurrogate(line.charAt(end - 1)) ? end - 1 : end) + CUT;
    }
}
