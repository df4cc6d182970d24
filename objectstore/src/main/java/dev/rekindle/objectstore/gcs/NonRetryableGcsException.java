package dev.rekindle.objectstore.gcs;

import dev.rekindle.objectstore.ObjectStoreException.Kind;
import java.io.IOException;

/** A response that the client rejects without a retry: a redirect, a session on another host, or the wrong content. */
final class NonRetryableGcsException extends IOException {
    private static final long serialVersionUID = 1L;

    private final Kind kind;

    /** The message is shown to users and must not contain secrets. */
    NonRetryableGcsException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    Kind kind() {
        return kind;
    }
}
