package dev.rekindle.bbolt.internal;

import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;

/** One element of a leaf: a key with its value, or with a whole bucket. The segments are read-only and on the heap. */
public record LeafEntry(MemorySegment key, MemorySegment value, Kind kind) {

    /** The type of the value. */
    public enum Kind {
        VALUE("a plain value"),
        BUCKET("a bucket");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    public static LeafEntry value(MemorySegment key, byte[] value) {
        return new LeafEntry(key, MemorySegment.ofArray(value).asReadOnly(), Kind.VALUE);
    }

    public static LeafEntry bucket(String name, MemorySegment value) {
        return new LeafEntry(name(name), value, Kind.BUCKET);
    }

    /** Converts a bucket or row name to a key. */
    public static MemorySegment name(String name) {
        return MemorySegment.ofArray(name.getBytes(StandardCharsets.US_ASCII)).asReadOnly();
    }

    public long size() {
        return key.byteSize() + value.byteSize();
    }
}
