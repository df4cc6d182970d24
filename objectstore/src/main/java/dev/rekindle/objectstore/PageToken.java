package dev.rekindle.objectstore;

import java.util.Optional;

/** An opaque continuation token, valid only for the store and prefix that returned it. */
public record PageToken(String value) {

    /** No key starts with it, and base64 has no colon. */
    private static final String AFTER = "/after:";

    public PageToken {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("a page token must not be empty");
        }
    }

    /** Returns a token for any store that skips the keys before this one. A store that cannot skip starts over. */
    public static PageToken after(ObjectKey key) {
        return new PageToken(AFTER + key.value());
    }

    /** Returns the key of a token from {@link #after}. */
    public Optional<String> skipsTo() {
        return value.startsWith(AFTER) ? Optional.of(value.substring(AFTER.length())) : Optional.empty();
    }
}
