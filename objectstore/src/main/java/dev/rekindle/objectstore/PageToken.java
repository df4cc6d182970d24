package dev.rekindle.objectstore;

/** An opaque continuation token, valid only for the store and prefix that returned it. */
public record PageToken(String value) {

    public PageToken {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("a page token must not be empty");
        }
    }
}
