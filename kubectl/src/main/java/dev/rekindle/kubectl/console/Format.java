package dev.rekindle.kubectl.console;

/** The values of {@code -o}. */
public enum Format {
    TEXT,
    JSON,
    YAML
}
