package dev.rekindle.common.json;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;

/**
 * Writes compact JSON with the escapes of Go's {@code encoding/json} ({@code Marshal}, which etcd calls). In addition
 * to what JSON requires, {@code < > &}, U+2028 and U+2029 become <code>\\u....</code>, so that the text is safe inside
 * HTML.
 */
public final class JsonWriter {
    private static final HexFormat HEX = HexFormat.of();

    private final StringBuilder out = new StringBuilder();

    private JsonWriter() {}

    /** Returns the value as one line of text. */
    public static String write(JsonValue value) {
        JsonWriter writer = new JsonWriter();
        writer.append(value);
        return writer.out.toString();
    }

    /** Returns the value as one line of UTF-8. */
    public static byte[] writeUtf8(JsonValue value) {
        return write(value).getBytes(StandardCharsets.UTF_8);
    }

    private void append(JsonValue value) {
        switch (value) {
            case JsonObject object -> append(object);
            case JsonArray array -> append(array);
            case JsonString string -> append(string.value());
            case JsonNumber number -> out.append(number.literal());
            case JsonLiteral literal -> out.append(literal.text());
        }
    }

    private void append(JsonObject object) {
        String separator = "{";
        for (Map.Entry<String, JsonValue> field : object.fields().entrySet()) {
            out.append(separator);
            append(field.getKey());
            out.append(':');
            append(field.getValue());
            separator = ",";
        }
        out.append(object.fields().isEmpty() ? "{}" : "}");
    }

    private void append(JsonArray array) {
        String separator = "[";
        for (JsonValue item : array.items()) {
            out.append(separator);
            append(item);
            separator = ",";
        }
        out.append(array.items().isEmpty() ? "[]" : "]");
    }

    private void append(String text) {
        out.append('"');
        text.codePoints().forEach(this::append);
        out.append('"');
    }

    /** Go's table: encoding/json/encode.go, {@code appendString} with {@code escapeHTML}. */
    private void append(int codePoint) {
        switch (codePoint) {
            case '"' -> out.append("\\\"");
            case '\\' -> out.append("\\\\");
            case '\b' -> out.append("\\b");
            case '\f' -> out.append("\\f");
            case '\n' -> out.append("\\n");
            case '\r' -> out.append("\\r");
            case '\t' -> out.append("\\t");
            case '<', '>', '&', '\u2028', '\u2029' -> appendEscape((char) codePoint);
            default -> {
                if (codePoint < 0x20) {
                    appendEscape((char) codePoint);
                } else if (Character.getType(codePoint) == Character.SURROGATE) {
                    // An unpaired surrogate. Go writes the same for invalid UTF-8.
                    appendEscape('\ufffd');
                } else {
                    out.appendCodePoint(codePoint);
                }
            }
        }
    }

    private void appendEscape(char unit) {
        out.append("\\u").append(HEX.toHexDigits(unit));
    }
}
