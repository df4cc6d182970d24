package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import java.time.Instant;
import java.util.UUID;

/**
 * One attempt to create an object.
 *
 * @param id a random ID in the object's metadata, which identifies the object after a lost response
 * @param started the local time at which the retention period starts
 */
record UploadAttempt(ObjectKey key, Metadata metadata, String id, Instant started) {

    /** The user metadata key, without {@code x-amz-meta-}. */
    static final String NAME = "rekindle-attempt";

    /** The metadata bytes that key and ID use. */
    static final int BYTES = NAME.length() + 36;

    static UploadAttempt at(ObjectKey key, Metadata metadata, Instant started) {
        return new UploadAttempt(key, metadata, UUID.randomUUID().toString(), started);
    }
}
