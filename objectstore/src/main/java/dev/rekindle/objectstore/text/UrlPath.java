package dev.rekindle.objectstore.text;

import java.util.HexFormat;

/** Escapes a URL path so that it can be pasted into a shell. Non-ASCII letters are kept. */
public final class UrlPath {
    /** Characters that are special in a URL or a shell. */
    private static final String SPECIAL = "%?#\"'\\`$&;|<>()*!";

    private UrlPath() {}

    /** Percent-encodes special characters. */
    public static String escaped(String path) {
        var text = new StringBuilder();
        for (int i = 0; i < path.length(); i++) {
            char c = path.charAt(i);
            if (c <= ' ' || SPECIAL.indexOf(c) >= 0) {
                text.append('%').append(HexFormat.of().withUpperCase().toHexDigits((byte) c));
            } else {
                text.append(c);
            }
        }
        return text.toString();
    }
}
