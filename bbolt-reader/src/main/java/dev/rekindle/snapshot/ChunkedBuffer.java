package dev.rekindle.snapshot;

import java.util.Arrays;

/**
 * An appendable, random-access byte buffer. Grows in 64 KiB chunks, so full chunks are never copied. Not thread-safe.
 */
final class ChunkedBuffer {
    static final int POINTER_BYTES = 5;

    private static final int CHUNK_BITS = 16;
    private static final int CHUNK = 1 << CHUNK_BITS;
    private static final int IN_CHUNK = CHUNK - 1;
    private static final int FIRST_CHUNK = 1 << 10;
    private static final byte[] EMPTY = new byte[0];
    private static final long MAX_POINTER = (1L << (POINTER_BYTES * Byte.SIZE)) - 1;

    /** Not a list, because the compiler would inline its checks into every read of a byte. */
    private byte[][] chunks = new byte[1][];

    private byte[] tail = EMPTY;
    private int used;
    private long before;

    /** Returns the bytes appended so far, which is the next write position. */
    long size() {
        return before + used;
    }

    /** Returns the memory used, in bytes. */
    long memory() {
        return before + tail.length;
    }

    void put(int value) {
        if (used == tail.length) {
            grow();
        }
        tail[used++] = (byte) value;
    }

    void put(byte[] bytes, int from, int to) {
        for (int at = from; at < to; ) {
            if (used == tail.length) {
                grow();
            }
            int n = Math.min(to - at, tail.length - used);
            System.arraycopy(bytes, at, tail, used, n);
            used += n;
            at += n;
        }
    }

    void putInt(int value) {
        for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
            put(value >>> shift);
        }
    }

    void putLong(long value) {
        putInt((int) value);
        putInt((int) (value >>> Integer.SIZE));
    }

    /** Appends a varint: groups of seven bits, lowest first. */
    void putVarint(long value) {
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            put((int) rest | 0x80);
            rest >>>= 7;
        }
        put((int) rest);
    }

    /** Appends a number below 2^40 as five bytes, which {@link #setPointer} can overwrite later. */
    void putPointer(long value) {
        checkPointer(value);
        for (int i = 0; i < POINTER_BYTES; i++) {
            put((int) (value >>> (i * Byte.SIZE)));
        }
    }

    void setPointer(long at, long value) {
        checkPointer(value);
        for (int i = 0; i < POINTER_BYTES; i++) {
            chunk(at + i)[(int) (at + i) & IN_CHUNK] = (byte) (value >>> (i * Byte.SIZE));
        }
    }

    /** Appends the content of another buffer. */
    void putAll(ChunkedBuffer other) {
        for (long at = 0; at < other.size(); at += CHUNK) {
            put(other.chunk(at), 0, (int) Math.min(other.size() - at, CHUNK));
        }
    }

    /** Discards everything from {@code size} on, which must not exceed {@link #size}. */
    void truncate(long size) {
        while (size < before) {
            chunks[index(before)] = EMPTY;
            before -= CHUNK;
            tail = chunk(before);
        }
        used = (int) (size - before);
    }

    /** Returns a reader positioned at {@code at}. */
    Reader read(long at) {
        return new Reader(at);
    }

    private void grow() {
        if (tail.length == CHUNK) {
            before += used;
            used = 0;
            tail = new byte[CHUNK];
        } else {
            tail = Arrays.copyOf(tail, Math.clamp(tail.length * 2L, FIRST_CHUNK, CHUNK));
        }
        if (index(before) == chunks.length) {
            chunks = Arrays.copyOf(chunks, chunks.length * 2);
        }
        chunks[index(before)] = tail;
    }

    private byte[] chunk(long at) {
        return chunks[index(at)];
    }

    private static int index(long at) {
        return (int) (at >>> CHUNK_BITS);
    }

    private static void checkPointer(long value) {
        if (value < 0 || value > MAX_POINTER) {
            throw new IllegalArgumentException("not a pointer: " + value);
        }
    }

    /** Reads sequentially from a position. */
    final class Reader {
        private long at;

        private Reader(long at) {
            this.at = at;
        }

        long at() {
            return at;
        }

        int get() {
            byte value = chunk(at)[(int) at & IN_CHUNK];
            at++;
            return Byte.toUnsignedInt(value);
        }

        int getInt() {
            int value = 0;
            for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
                value |= get() << shift;
            }
            return value;
        }

        long getLong() {
            return Integer.toUnsignedLong(getInt()) | ((long) getInt() << Integer.SIZE);
        }

        long getVarint() {
            long value = 0;
            int shift = 0;
            int next = get();
            while (next >= 0x80) {
                value |= (next & 0x7FL) << shift;
                shift += 7;
                next = get();
            }
            return value | ((long) next << shift);
        }

        long getPointer() {
            long value = 0;
            for (int i = 0; i < POINTER_BYTES; i++) {
                value |= (long) get() << (i * Byte.SIZE);
            }
            return value;
        }

        byte[] getBytes(int length) {
            var bytes = new byte[length];
            for (int done = 0; done < length; ) {
                byte[] chunk = chunk(at);
                int from = (int) at & IN_CHUNK;
                int n = Math.min(length - done, chunk.length - from);
                System.arraycopy(chunk, from, bytes, done, n);
                done += n;
                at += n;
            }
            return bytes;
        }

        void skip(long bytes) {
            at += bytes;
        }
    }
}
