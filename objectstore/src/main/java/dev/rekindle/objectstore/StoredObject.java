package dev.rekindle.objectstore;

import java.time.Instant;
import java.util.Optional;

/**
 * The attributes of one version of an object.
 *
 * @param size in bytes
 * @param checksum the whole-object checksum from the store or, after an upload, from the bytes written; empty for files
 *     and listings
 * @param metadata as given at creation; empty for files and listings
 * @param lastModified by the store's clock
 */
public record StoredObject(
        ObjectKey key,
        ObjectVersion version,
        long size,
        Optional<Checksum> checksum,
        Metadata metadata,
        Instant lastModified) {

    public StoredObject {
        if (size < 0) {
            throw new IllegalArgumentException("object " + key + " cannot have " + size + " bytes");
        }
    }
}
