package dev.rekindle.objectstore;

/**
 * A "directory" of keys: empty for the whole store, or segments that end in {@code /}, so that {@code a/} never matches
 * {@code ab/}. The segments follow the rules of {@link ObjectKey}.
 */
public record ObjectPrefix(String value) {

    /** Everything in the store. */
    public static final ObjectPrefix ROOT = new ObjectPrefix("");

    public ObjectPrefix {
        if (!value.isEmpty()) {
            if (!value.endsWith("/")) {
                throw new IllegalArgumentException("object prefix " + KeySyntax.quoted(value) + " must end in '/'");
            }
            KeySyntax.check("object prefix", value.substring(0, value.length() - 1));
        }
    }

    /** Resolves a relative name against this prefix. */
    public ObjectKey key(String relative) {
        return new ObjectKey(value + relative);
    }

    /** Returns whether a key starts with this prefix. */
    public boolean contains(ObjectKey key) {
        return key.value().startsWith(value);
    }

    @Override
    public String toString() {
        return value;
    }
}
