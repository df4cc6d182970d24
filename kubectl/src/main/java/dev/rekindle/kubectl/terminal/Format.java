package dev.rekindle.kubectl.terminal;

/** The values of {@code -o}. */
public enum Format {
    TEXT,
    JSON,
    YAML
}
