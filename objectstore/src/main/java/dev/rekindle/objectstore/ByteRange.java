package dev.rekindle.objectstore;

/** A part of an object: at most {@code length} bytes, starting at {@code offset}. */
public record ByteRange(long offset, long length) {

    /** The whole object. */
    public static final ByteRange ALL = new ByteRange(0, Long.MAX_VALUE);

    public ByteRange {
        if (offset < 0 || length < 1) {
            throw new IllegalArgumentException(
                    "a byte range needs an offset of at least 0 and a length of at least 1, got " + offset + " and "
                            + length);
        }
    }

    /** Returns the range from an offset to the end. */
    public static ByteRange from(long offset) {
        return new ByteRange(offset, Long.MAX_VALUE);
    }
}
