package dev.rekindle.drill;

import com.google.protobuf.ByteString;
import dev.rekindle.etcd.KvEntry;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The comparable state of a key, small enough to hold a million in memory.
 *
 * @param value SHA-256 of the value
 */
record KeyDigest(ByteString key, ByteString value, long createRevision, long modRevision, long version, long lease) {

    static KeyDigest of(KvEntry entry) {
        return of(
                entry.key(),
                entry.value().toByteArray(),
                entry.createRevision(),
                entry.modRevision(),
                entry.version(),
                entry.lease());
    }

    static KeyDigest of(ByteString key, byte[] value, long createRevision, long modRevision, long version, long lease) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(value);
            return new KeyDigest(key, ByteString.copyFrom(digest), createRevision, modRevision, version, lease);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        }
    }
}
