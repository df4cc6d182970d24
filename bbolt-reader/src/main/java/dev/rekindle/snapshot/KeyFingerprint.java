package dev.rekindle.snapshot;

import java.security.SecureRandom;

/**
 * Computes a 12-byte fingerprint of a user key from two polynomial hashes modulo the Mersenne prime 2^61−1, with random
 * bases for every scan. For any two different keys, even adversarial ones, 61 bits of one hash and 32 of the other
 * match with a probability below (length/4) · 2^−92. Ten million 100-byte keys collide with a probability below 10^−12.
 * Not thread-safe.
 */
final class KeyFingerprint {
    /** Bytes of a fingerprint. */
    static final int BYTES = Long.BYTES + Integer.BYTES;

    private static final long PRIME = (1L << 61) - 1;
    private static final long MIN_BASE = 1L << 32;

    private final long base1;
    private final long base2;
    private long hash1;
    private long hash2;
    private long length;
    private long word;

    KeyFingerprint() {
        var random = new SecureRandom();
        base1 = random.nextLong(MIN_BASE, PRIME);
        base2 = random.nextLong(MIN_BASE, PRIME);
    }

    private KeyFingerprint(long base1, long base2) {
        this.base1 = base1;
        this.base2 = base2;
    }

    /** Returns a new instance that computes the same fingerprints. */
    KeyFingerprint sibling() {
        return new KeyFingerprint(base1, base2);
    }

    /** Returns the fingerprint of the empty key. */
    KeyFingerprint ofEmptyKey() {
        KeyFingerprint empty = sibling();
        empty.reset();
        empty.end();
        return empty;
    }

    /** Starts the next key. */
    void reset() {
        hash1 = 0;
        hash2 = 0;
        length = 0;
        word = 0;
    }

    /** Consumes the key's next bytes. */
    void update(byte[] bytes, int from, int to) {
        int at = from;
        for (; at < to && (length & 3) != 0; at++) {
            addByte(bytes[at]);
        }
        for (; at + Integer.BYTES <= to; at += Integer.BYTES) {
            length += Integer.BYTES;
            fold(Bytes.u32(bytes, at));
        }
        for (; at < to; at++) {
            addByte(bytes[at]);
        }
    }

    /** Ends the key; {@link #first} and {@link #second} then hold its fingerprint. */
    void end() {
        fold(word);
        fold(length);
    }

    /** Returns the first 61 bits. */
    long first() {
        return hash1;
    }

    /** Returns the remaining 32 bits. */
    int second() {
        return (int) hash2;
    }

    private void addByte(byte next) {
        word |= (next & 0xFFL) << ((length & 3) * Byte.SIZE);
        if ((++length & 3) == 0) {
            fold(word);
            word = 0;
        }
    }

    private void fold(long value) {
        // Plus one, so that leading zeros count.
        hash1 = reduce(times(hash1, base1) + value + 1);
        hash2 = reduce(times(hash2, base2) + value + 1);
    }

    private static long times(long a, long b) {
        long high = Math.multiplyHigh(a, b);
        long low = a * b;
        return reduce((low & PRIME) + ((low >>> 61) | (high << 3)));
    }

    private static long reduce(long value) {
        long once = (value & PRIME) + (value >>> 61);
        return once >= PRIME ? once - PRIME : once;
    }
}
