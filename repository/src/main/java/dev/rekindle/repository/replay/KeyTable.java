package dev.rekindle.repository.replay;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.stream.IntStream;

/** Maps keys to numbers in 32 to 48 bytes per key. A key is known by 127 bits of its SHA-256. Not thread-safe. */
final class KeyTable {
    /** The value of a key that is not in the table. */
    static final long ABSENT = 0;

    /** Two longs for the key, of which the second is never 0, and the value. */
    private static final int SLOT = 3;

    private static final int MIN_SLOTS = 8;

    /** Each part grows by itself, so that the table is never in memory twice. */
    private final long[][] parts = new long[256][MIN_SLOTS * SLOT];

    private final int[] used = new int[parts.length];
    private final MessageDigest sha256;

    KeyTable() {
        try {
            sha256 = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    /** Sets a value and returns the previous one. {@link #ABSENT} removes the key. */
    long put(byte[] key, long value) {
        ByteBuffer digest = ByteBuffer.wrap(sha256.digest(key));
        long first = digest.getLong();
        long second = digest.getLong() | 1;
        int part = Byte.toUnsignedInt(digest.get());
        long[] slots = parts[part];
        int at = find(slots, first, second);
        long previous = slots[at + 2];
        slots[at + 2] = value;
        if (slots[at + 1] == 0) {
            slots[at] = first;
            slots[at + 1] = second;
            if (++used[part] > slots.length / SLOT * 3 / 4) {
                rebuild(part);
            }
        }
        return previous;
    }

    private static int find(long[] slots, long first, long second) {
        int at = (int) Math.unsignedMultiplyHigh(first, slots.length / SLOT) * SLOT;
        while (slots[at + 1] != 0 && (slots[at] != first || slots[at + 1] != second)) {
            at = (at + SLOT) % slots.length;
        }
        return at;
    }

    /** Drops the removed keys, and leaves half of the slots free. */
    private void rebuild(int part) {
        long[] old = parts[part];
        int[] present = IntStream.iterate(0, at -> at < old.length, at -> at + SLOT)
                .filter(at -> old[at + 2] != ABSENT)
                .toArray();
        var slots = new long[(MIN_SLOTS + 2 * present.length) * SLOT];
        for (int at : present) {
            System.arraycopy(old, at, slots, find(slots, old[at], old[at + 1]), SLOT);
        }
        parts[part] = slots;
        used[part] = present.length;
    }
}
