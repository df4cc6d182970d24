package dev.rekindle.common.json;

/** Malformed or unexpected JSON. The message gives the position, and what was expected and found. */
public final class JsonException extends Exception {
    private static final long serialVersionUID = 1;

    public JsonException(String message) {
        super(message);
    }

    public JsonException(String message, Throwable cause) {
        super(message, cause);
    }
}
