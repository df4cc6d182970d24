package dev.rekindle.etcd;

import java.util.OptionalLong;

/**
 * A member's HashKV response.
 *
 * @param hash an unsigned 32-bit value
 * @param compactRevision -1 or 0 if never compacted. Hashes are comparable only at equal compact revisions.
 */
public record HashKvAnswer(long memberId, long hash, long revision, long compactRevision) {

    public HashKvAnswer {
        if (hash >>> 32 != 0) {
            throw new IllegalArgumentException("a HashKV must fit in 32 bits");
        }
    }

    /** Returns the compact revision, or empty if never compacted. */
    public OptionalLong compacted() {
        return compactRevision > 0 ? OptionalLong.of(compactRevision) : OptionalLong.empty();
    }
}
