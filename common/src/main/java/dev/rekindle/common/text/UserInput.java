package dev.rekindle.common.text;

import java.nio.charset.StandardCharsets;

/** Strips what editors and shells leave around a value: line endings, byte order marks, white space and quotes. */
public final class UserInput {
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private UserInput() {}

    /** Strips surrounding white space and quotes from a value such as a region, URL or file path. */
    public static String value(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isBlank(text.charAt(start))) {
            start++;
        }
        while (end > start && isBlank(text.charAt(end - 1))) {
            end--;
        }
        String bare = text.substring(start, end);
        return isQuoted(bare) ? value(bare.substring(1, bare.length() - 1)) : bare;
    }

    /**
     * Strips only a byte order mark and trailing line endings, for passwords and paths that may contain spaces or
     * quotes.
     */
    public static String withoutLineEnd(String text) {
        int start = !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? 1 : 0;
        int end = text.length();
        while (end > start && isLineEnd(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    /** Decodes UTF-8, or UTF-16 with a byte order mark, which PowerShell writes. */
    public static String decode(byte[] bytes) {
        boolean utf16 = bytes.length >= 2
                && ((bytes[0] == (byte) 0xFF && bytes[1] == (byte) 0xFE)
                        || (bytes[0] == (byte) 0xFE && bytes[1] == (byte) 0xFF));
        String text = new String(bytes, utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
    }

    /** Includes format characters such as zero-width spaces, which come with text copied from web pages. */
    private static boolean isBlank(char c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c) || Character.getType(c) == Character.FORMAT;
    }

    private static boolean isLineEnd(char c) {
        return c == '\n' || c == '\r';
    }

    private static boolean isQuoted(String text) {
        char first = text.isEmpty() ? ' ' : text.charAt(0);
        return text.length() >= 2 && (first == '"' || first == '\'') && text.charAt(text.length() - 1) == first;
    }
}
