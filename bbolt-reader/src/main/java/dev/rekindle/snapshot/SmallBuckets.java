package dev.rekindle.snapshot;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;

/**
 * Recognizes entries of etcd's small buckets, whose values the scan needs. Decides from the entry alone, because a scan
 * in file order does not know a leaf's bucket. A false positive only costs memory.
 */
final class SmallBuckets {
    /** Keys of buckets meta, cluster and auth. */
    private static final byte[][] NAMES = Set.of(
                    "consistent_index",
                    "term",
                    "confState",
                    "finishedCompactRev",
                    "scheduledCompactRev",
                    "storageVersion",
                    "clusterVersion",
                    "downgrade",
                    "authEnabled",
                    "authRevision")
            .stream()
            .map(name -> name.getBytes(StandardCharsets.US_ASCII))
            .toArray(byte[][]::new);

    private static final int MAX_MEMBER_ID_LENGTH = 16;
    private static final int MAX_ALARM_LENGTH = 32;

    private SmallBuckets() {}

    /**
     * Returns whether an entry may belong to a small bucket.
     *
     * @param valueFrom the value's offset in {@code bytes}, if it is not empty
     */
    static boolean mayHold(byte[] bytes, int keyFrom, int keyTo, int valueFrom, long valueSize) {
        return isKnownKey(bytes, keyFrom, keyTo)
                || (valueSize == 0 && keyTo - keyFrom <= MAX_ALARM_LENGTH)
                || (valueSize > 0 && bytes[valueFrom] == '{' && isMemberId(bytes, keyFrom, keyTo));
    }

    /** Returns whether this is a known key of bucket meta, cluster or auth. */
    static boolean isKnownKey(byte[] bytes, int from, int to) {
        for (byte[] name : NAMES) {
            if (Arrays.equals(bytes, from, to, name, 0, name.length)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isMemberId(byte[] bytes, int from, int to) {
        for (int at = from; at < to; at++) {
            boolean digit = bytes[at] >= '0' && bytes[at] <= '9';
            boolean letter = bytes[at] >= 'a' && bytes[at] <= 'f';
            if (!digit && !letter) {
                return false;
            }
        }
        return to - from <= MAX_MEMBER_ID_LENGTH;
    }
}
