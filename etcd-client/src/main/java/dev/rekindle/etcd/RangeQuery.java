package dev.rekindle.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.RangeRequest;

/**
 * A linearizable read of a key or range, in key order.
 *
 * @param end exclusive; empty for one key, a zero byte for all keys from {@code key}
 * @param revision 0 for the latest
 * @param limit 0 for no limit
 */
public record RangeQuery(ByteString key, ByteString end, long revision, long limit, Content content) {
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    /** What the response includes. */
    public enum Content {
        /** Keys and values. */
        ALL,
        /** Keys without values. */
        KEYS,
        /** Only the count. */
        COUNT
    }

    /** Reads one key at the latest revision. */
    public static RangeQuery key(ByteString key) {
        return new RangeQuery(key, ByteString.EMPTY, 0, 0, Content.ALL);
    }

    /** Reads all keys with a prefix, which may be empty. */
    public static RangeQuery prefix(ByteString prefix) {
        return new RangeQuery(firstOf(prefix), endOf(prefix), 0, 0, Content.ALL);
    }

    /** Returns a copy that reads an older revision. */
    public RangeQuery at(long olderRevision) {
        return new RangeQuery(key, end, olderRevision, limit, content);
    }

    /** Returns a copy with a key limit. */
    public RangeQuery limit(long keys) {
        return new RangeQuery(key, end, revision, keys, content);
    }

    /** Returns a copy that starts at a later key, for paging. */
    public RangeQuery from(ByteString laterKey) {
        return new RangeQuery(laterKey, end, revision, limit, content);
    }

    /** Returns a copy that omits values. */
    public RangeQuery keysOnly() {
        return new RangeQuery(key, end, revision, limit, Content.KEYS);
    }

    /** Returns a copy that only counts. */
    public RangeQuery countOnly() {
        return new RangeQuery(key, end, revision, limit, Content.COUNT);
    }

    RangeRequest message() {
        return RangeRequest.newBuilder()
                .setKey(key)
                .setRangeEnd(end)
                .setRevision(revision)
                .setLimit(limit)
                .setKeysOnly(content == Content.KEYS)
                .setCountOnly(content == Content.COUNT)
                .build();
    }

    static ByteString firstOf(ByteString prefix) {
        return prefix.isEmpty() ? ZERO : prefix;
    }

    /** Returns the range end for a prefix by incrementing its last byte below 0xff. A zero byte means no end. */
    static ByteString endOf(ByteString prefix) {
        byte[] bytes = prefix.toByteArray();
        for (int i = bytes.length - 1; i >= 0; i--) {
            if (bytes[i] != (byte) 0xff) {
                bytes[i]++;
                return ByteString.copyFrom(bytes, 0, i + 1);
            }
        }
        return ZERO;
    }
}
