package dev.rekindle.localize.source;

import java.time.Duration;
import java.util.Optional;

/** A request failure that a retry may fix. The message contains no secret. */
final class TransientDownloadException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient Optional<Duration> retryAfter;

    TransientDownloadException(String message, Optional<Duration> retryAfter) {
        super(message);
        this.retryAfter = retryAfter;
    }

    TransientDownloadException(String message) {
        this(message, Optional.empty());
    }

    /** Returns the delay that the server requested. */
    Optional<Duration> retryAfter() {
        return retryAfter;
    }
}
