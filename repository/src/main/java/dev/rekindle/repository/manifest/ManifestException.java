package dev.rekindle.repository.manifest;

import java.io.IOException;

/** An unreadable or invalid manifest. The message names the field and the problem. */
public final class ManifestException extends IOException {
    private static final long serialVersionUID = 1L;

    ManifestException(String message) {
        super(message);
    }

    ManifestException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns whether a later release wrote the manifest, so it may well be valid. */
    public boolean isOfLaterRelease() {
        Throwable cause = getCause();
        return cause != null && cause.getCause() instanceof LaterFormatException;
    }
}
