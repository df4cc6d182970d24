package dev.rekindle.repository.manifest;

/** A manifest has a format or an encoding that only a later release knows. */
final class LaterFormatException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    LaterFormatException(String message) {
        super(message);
    }
}
