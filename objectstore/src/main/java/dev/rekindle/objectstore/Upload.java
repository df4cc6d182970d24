package dev.rekindle.objectstore;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/**
 * An object that is being written. Use it in try-with-resources: closing without {@link #complete()} aborts.
 *
 * <p>Not thread-safe. A store may send parts in the background (S3) or write through (files, GCS). Memory is bounded
 * either way, because {@link #write} blocks when the store is slower than the writer.
 */
public interface Upload extends AutoCloseable {

    /** Returns the key of the object. */
    ObjectKey key();

    /** Consumes the remaining bytes; the caller may reuse the buffer at once. After a failure, abort the upload. */
    void write(ByteBuffer bytes) throws ObjectStoreException;

    /**
     * Returns the local file with the bytes written so far, so that they can be verified before publishing. The caller
     * must not change or keep the file. Empty for network stores.
     */
    Optional<Path> staged();

    /**
     * Makes the bytes durable and publishes them atomically, without replacing an object. Returns the object with the
     * checksum of the bytes written.
     *
     * <p>Fails with {@code ALREADY_EXISTS} if the key was created in the meantime, and with {@code OUTCOME_UNKNOWN} if
     * the object may have been published (check {@link ObjectStore#head}). After any other failure nothing is visible.
     */
    StoredObject complete() throws ObjectStoreException;

    /** Discards the written data. Does nothing after {@link #complete()} or a previous abort. */
    void abort() throws ObjectStoreException;

    /** Aborts unless completed. */
    @Override
    void close() throws ObjectStoreException;
}
