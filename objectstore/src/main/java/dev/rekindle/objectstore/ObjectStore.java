package dev.rekindle.objectstore;

import java.nio.channels.ReadableByteChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A bucket or directory of objects that are created once and never replaced.
 *
 * <p>Every implementation passes the {@code ObjectStoreContract} tests. A store is thread-safe; an {@link Upload} or a
 * channel is not. Calls block and retry transient errors until the store's deadline. They then throw an {@link
 * ObjectStoreException} with a {@link ObjectStoreException#kind() kind}.
 */
public interface ObjectStore extends AutoCloseable {

    /** Returns a URL for display, without secrets: {@code file:///var/backups/}, {@code s3://bucket/prefix/}. */
    String location();

    /**
     * Starts an upload. The object is invisible until {@link Upload#complete()} returns. If the key exists, this call
     * or the completion fails with {@code ALREADY_EXISTS}.
     *
     * @param expectedBytes the approximate size. A store that limits the number of parts derives their size from it,
     *     and may reject a much larger object during the upload.
     */
    Upload create(ObjectKey key, Metadata metadata, long expectedBytes) throws ObjectStoreException;

    /** Returns the latest version of an object, or empty if it does not exist. */
    Optional<StoredObject> head(ObjectKey key) throws ObjectStoreException;

    /**
     * Returns whether an object from an earlier listing, head or upload still has the same version and size. Use this
     * instead of comparing versions: a listing may return a shorter form of a version than a head.
     */
    default boolean stands(StoredObject seen) throws ObjectStoreException {
        return head(seen.key())
                .filter(found -> found.version().equals(seen.version()) && found.size() == seen.size())
                .isPresent();
    }

    /**
     * Opens one version of an object. Fails with {@code NOT_FOUND} if the object does not exist, {@code CHANGED} if it
     * has another version, and {@code INVALID_RANGE} if the range starts past its end. The channel ends with the range
     * or the object, and throws instead of ending early. The caller closes it.
     */
    ReadableByteChannel read(ObjectKey key, ObjectVersion version, ByteRange range) throws ObjectStoreException;

    /**
     * Returns the first page of objects under a prefix, in byte order of their keys. Some stores sort each directory
     * separately, so sort the result if order matters.
     */
    ObjectPage list(ObjectPrefix prefix) throws ObjectStoreException;

    /** Returns the page after the one that returned {@code token}, for the same prefix. */
    ObjectPage list(ObjectPrefix prefix, PageToken token) throws ObjectStoreException;

    /**
     * Deletes exactly this version. Fails with {@code NOT_FOUND} if the object does not exist, and with {@code
     * CHANGED}, deleting nothing, if it has another version.
     */
    void delete(ObjectKey key, ObjectVersion version) throws ObjectStoreException;

    /**
     * Creates a ticket, a secret that lets its holder read only this version over HTTP without credentials. A file
     * store returns a file URL, which does not pin the version: the reader must check size and digest.
     *
     * @param life the requested lifetime; a store may grant less, see {@link ReadTicket#expires()}
     */
    ReadTicket ticket(ObjectKey key, ObjectVersion version, Duration life) throws ObjectStoreException;

    /**
     * Tests the operations that backup and restore need with a temporary object under the prefix, and reads the
     * bucket's settings. A failed check is a finding; the call throws only if no check can run.
     */
    StoreProbe probe(ObjectPrefix prefix) throws ObjectStoreException;

    /**
     * Deletes the parts and temporary files of unfinished uploads under a prefix that started more than {@code age}
     * ago. Active uploads must be younger. Returns the number deleted, or 0 if the store expires them itself.
     */
    int sweep(ObjectPrefix prefix, Duration age) throws ObjectStoreException;

    /**
     * Returns how many more bytes fit under a prefix, or empty if that is unknown. The number is negative if the prefix
     * is over its share.
     */
    default OptionalLong freeBytes(ObjectPrefix prefix) throws ObjectStoreException {
        return OptionalLong.empty();
    }

    /** Releases connections and threads. The owners of open uploads must abort them. */
    @Override
    void close();
}
