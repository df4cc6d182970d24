package dev.rekindle.common.json;

/** A JSON string, unescaped. */
public record JsonString(String value) implements JsonValue {}
