package dev.rekindle.kubectl.images;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** An image could not be read, pushed or loaded. */
public final class ImageException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String next;

    ImageException(String message, String next) {
        this(message, next, null);
    }

    ImageException(String message, String next, @Nullable Throwable cause) {
        super(message, cause);
        this.next = next;
    }

    /** Returns the user's next step. */
    public String next() {
        return next;
    }
}
