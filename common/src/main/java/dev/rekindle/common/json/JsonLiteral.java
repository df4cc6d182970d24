package dev.rekindle.common.json;

/** The three JSON literals. */
public enum JsonLiteral implements JsonValue {
    TRUE("true"),
    FALSE("false"),
    NULL("null");

    private final String text;

    JsonLiteral(String text) {
        this.text = text;
    }

    /** Returns the literal's text. */
    public String text() {
        return text;
    }

    /** Returns the literal for a boolean. */
    public static JsonLiteral of(boolean value) {
        return value ? TRUE : FALSE;
    }
}
