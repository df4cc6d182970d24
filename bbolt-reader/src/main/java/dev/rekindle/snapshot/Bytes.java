package dev.rekindle.snapshot;

/**
 * Unsigned integers in byte arrays, at any alignment. The scan uses neither memory segments nor var handles: it lasts
 * seconds, and they cost more to interpret and compile than they save.
 */
final class Bytes {
    private Bytes() {}

    static int u16(byte[] bytes, int at) {
        return (bytes[at] & 0xFF) | (bytes[at + 1] & 0xFF) << 8;
    }

    static long u32(byte[] bytes, int at) {
        return Integer.toUnsignedLong(i32(bytes, at));
    }

    static int i32(byte[] bytes, int at) {
        return (bytes[at] & 0xFF) | (bytes[at + 1] & 0xFF) << 8 | (bytes[at + 2] & 0xFF) << 16 | bytes[at + 3] << 24;
    }

    static long u64(byte[] bytes, int at) {
        return u32(bytes, at) | (long) i32(bytes, at + Integer.BYTES) << Integer.SIZE;
    }

    /** Reads a big-endian number, as etcd writes it in keys. */
    static long bigEndian(byte[] bytes, int at) {
        return Long.reverseBytes(u64(bytes, at));
    }

    static void putBigEndian(byte[] bytes, int at, long value) {
        for (int i = 0; i < Long.BYTES; i++) {
            bytes[at + i] = (byte) (value >>> ((Long.BYTES - 1 - i) * Byte.SIZE));
        }
    }
}
