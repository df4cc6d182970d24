package dev.rekindle.cli.terminal;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Converts bytes to text that is safe to print on a terminal and can be typed back in. Unprintable characters,
 * including control and bidirectional characters, are escaped as {@code \n}, {@code \t}, {@code \r}, {@code \\} or
 * {@code \xNN}. {@link #parse} is the inverse of {@link #escape}.
 */
public final class Printable {
    private static final HexFormat HEX = HexFormat.of();
    private static final int MAX_UTF8_BYTES = 4;

    private Printable() {}

    /** Returns the bytes as escaped text. */
    public static String escape(byte[] bytes) {
        var text = new StringBuilder(bytes.length);
        int i = 0;
        while (i < bytes.length) {
            int length = readable(bytes, i, text);
            if (length == 0) {
                escape(bytes[i], text);
                length = 1;
            }
            i += length;
        }
        return text.toString();
    }

    /** Escapes unprintable characters, except line feeds, in a message that may contain untrusted input. */
    public static String sanitize(String text) {
        var shown = new StringBuilder(text.length());
        text.codePoints().forEach(point -> {
            if (point == '\n' || point == ' ' || (point != 0x7f && isPrintable(point))) {
                shown.appendCodePoint(point);
            } else {
                for (byte value : Character.toString(point).getBytes(StandardCharsets.UTF_8)) {
                    escape(value, shown);
                }
            }
        });
        return shown.toString();
    }

    /**
     * Decodes escaped text.
     *
     * @throws IllegalArgumentException if it has an escape that {@link #escape} does not produce
     */
    public static byte[] parse(String text) {
        var bytes = new ByteArrayOutputStream(text.length());
        int i = 0;
        while (i < text.length()) {
            int end = text.indexOf('\\', i);
            end = end < 0 ? text.length() : end;
            bytes.writeBytes(text.substring(i, end).getBytes(StandardCharsets.UTF_8));
            i = end == text.length() ? end : unescape(text, end, bytes);
        }
        return bytes.toByteArray();
    }

    private static int unescape(String text, int backslash, ByteArrayOutputStream bytes) {
        char kind = backslash + 1 < text.length() ? text.charAt(backslash + 1) : ' ';
        switch (kind) {
            case 'n' -> bytes.write('\n');
            case 't' -> bytes.write('\t');
            case 'r' -> bytes.write('\r');
            case '\\' -> bytes.write('\\');
            case 'x' -> {
                int end = backslash + 4;
                if (end > text.length()) {
                    throw badEscape(text, backslash);
                }
                try {
                    bytes.writeBytes(HEX.parseHex(text, backslash + 2, end));
                } catch (IllegalArgumentException _) {
                    throw badEscape(text, backslash);
                }
                return end;
            }
            default -> throw badEscape(text, backslash);
        }
        return backslash + 2;
    }

    private static IllegalArgumentException badEscape(String text, int backslash) {
        return new IllegalArgumentException("\"" + text.substring(backslash, Math.min(text.length(), backslash + 4))
                + "\" is not a valid escape; use \\\\ for a backslash, \\xNN for a byte");
    }

    /** Appends the character at {@code start} and returns its length in bytes, or returns 0 if it is unprintable. */
    private static int readable(byte[] bytes, int start, StringBuilder text) {
        int first = bytes[start];
        if (first >= 0) {
            boolean plain = first >= ' ' && first != 0x7f && first != '\\';
            if (plain) {
                text.append((char) first);
            }
            return plain ? 1 : 0;
        }
        for (int length = 2; length <= MAX_UTF8_BYTES && start + length <= bytes.length; length++) {
            int point = decode(ByteBuffer.wrap(bytes, start, length));
            if (point >= 0) {
                if (!isPrintable(point)) {
                    return 0;
                }
                text.appendCodePoint(point);
                return length;
            }
        }
        return 0;
    }

    /** Decodes exactly one UTF-8 code point, or returns -1. */
    private static int decode(ByteBuffer sequence) {
        try {
            String character = StandardCharsets.UTF_8
                    .newDecoder()
                    .onMalformedInput(CodingErrorAction.REPORT)
                    .decode(sequence)
                    .toString();
            return character.codePointCount(0, character.length()) == 1 ? character.codePointAt(0) : -1;
        } catch (CharacterCodingException _) {
            return -1;
        }
    }

    private static boolean isPrintable(int point) {
        return switch (Character.getType(point)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SPACE_SEPARATOR,
                    Character.NON_SPACING_MARK,
                    Character.ENCLOSING_MARK -> false;
            default -> true;
        };
    }

    private static void escape(byte value, StringBuilder text) {
        switch (value) {
            case '\n' -> text.append("\\n");
            case '\t' -> text.append("\\t");
            case '\r' -> text.append("\\r");
            case '\\' -> text.append("\\\\");
            default -> text.append("\\x").append(HEX.toHexDigits(value));
        }
    }
}
