package dev.rekindle.objectstore.gcs;

import com.google.api.services.storage.model.StorageObject;
import dev.rekindle.objectstore.Checksum;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.objectstore.gcs.GcsObjects.ObjectWithAttempt;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * Uploads an object through a {@link ResumableSession}, one chunk at a time.
 *
 * <p>The response must confirm size and checksum. If it is lost, the object's metadata must contain this attempt's ID.
 */
final class GcsUpload implements Upload {
    private static final int MAX_CHUNK_BYTES = 8 * 1024 * 1024;

    private enum State {
        OPEN,
        FAILED,
        COMPLETED,
        ABORTED
    }

    private final GcsObjects objects;
    private final UploadRequest request;
    private final ResumableSession session;
    private final byte[] chunk;
    private final CRC32C crc = new CRC32C();
    private int filled;
    private long size;
    private State state = State.OPEN;

    private GcsUpload(GcsObjects objects, UploadRequest request, ResumableSession session, int chunkSize) {
        this.objects = objects;
        this.request = request;
        this.session = session;
        this.chunk = new byte[chunkSize];
    }

    /** Starts an upload. The store may reject an existing key now or at completion. */
    static GcsUpload start(GcsClient client, GcsObjects objects, ObjectKey key, Metadata metadata, long expectedBytes)
            throws ObjectStoreException {
        var request = new UploadRequest(client, key, metadata, UUID.randomUUID().toString());
        try {
            ResumableSession session = ResumableSession.begin(client, request);
            return new GcsUpload(objects, request, session, chunkSize(expectedBytes));
        } catch (ObjectStoreException e) {
            throw e.kind() == Kind.CHANGED ? GcsErrors.alreadyExists(client.location(key)) : e;
        }
    }

    @Override
    public ObjectKey key() {
        return request.key();
    }

    @Override
    public void write(ByteBuffer bytes) throws ObjectStoreException {
        requireOpen();
        crc.update(bytes.duplicate());
        size += bytes.remaining();
        while (bytes.hasRemaining()) {
            if (filled == chunk.length) {
                state = State.FAILED;
                session.append(ByteBuffer.wrap(chunk, 0, filled));
                state = State.OPEN;
                filled = 0;
            }
            int taken = Math.min(bytes.remaining(), chunk.length - filled);
            bytes.get(chunk, filled, taken);
            filled += taken;
        }
    }

    @Override
    public Optional<Path> staged() {
        return Optional.empty();
    }

    @Override
    public StoredObject complete() throws ObjectStoreException {
        requireOpen();
        state = State.FAILED;
        Checksum checksum = Checksum.crc32c(crc.getValue());
        StoredObject stored;
        try {
            stored = describe(session.finish(ByteBuffer.wrap(chunk, 0, filled), GcsObjects.base64(checksum)));
        } catch (ObjectStoreException e) {
            stored = resolveOutcome(e);
        }
        verifyStored(stored, checksum);
        state = State.COMPLETED;
        return stored;
    }

    @Override
    public void abort() throws ObjectStoreException {
        if (state == State.COMPLETED || state == State.ABORTED) {
            return;
        }
        state = State.ABORTED;
        session.cancel();
        Optional<StorageObject> premature = session.premature();
        if (premature.isPresent()) {
            objects.delete(key(), version(premature.get()));
        }
    }

    @Override
    public void close() throws ObjectStoreException {
        abort();
    }

    /** Determines the outcome of a failed completion, whose response may have been lost. */
    private StoredObject resolveOutcome(ObjectStoreException failure) throws ObjectStoreException {
        if (!session.isOutcomeUnknown()) {
            throw failure.kind() == Kind.CHANGED ? GcsErrors.alreadyExists(request.location()) : failure;
        }
        try {
            Optional<ObjectWithAttempt> found = objects.find(key());
            if (found.isEmpty() && session.cancel()) {
                // The object may have been published just before the cancellation.
                found = objects.find(key());
                if (found.isEmpty()) {
                    throw failure;
                }
            }
            if (found.isPresent()) {
                return requireOwnAttempt(found.get());
            }
        } catch (ObjectStoreException e) {
            if (e == failure || e.kind() == Kind.ALREADY_EXISTS) {
                throw e;
            }
            failure.addSuppressed(e);
        }
        throw new ObjectStoreException(
                Kind.OUTCOME_UNKNOWN,
                request.location() + " may or may not have been stored: the final response was lost ("
                        + failure.getMessage() + "); check the object before writing again",
                failure);
    }

    private StoredObject requireOwnAttempt(ObjectWithAttempt found) throws ObjectStoreException {
        if (!found.attempt().equals(request.attempt())) {
            throw GcsErrors.alreadyExists(request.location());
        }
        return found.object();
    }

    /** Verifies size and checksum, and deletes this generation on a mismatch. */
    private void verifyStored(StoredObject stored, Checksum checksum) throws ObjectStoreException {
        if (stored.size() == size && stored.checksum().equals(Optional.of(checksum))) {
            return;
        }
        String what = request.location() + ": sent " + size + " bytes with " + checksum + ", but the store has "
                + stored.size() + " with "
                + stored.checksum().map(Checksum::toString).orElse("no checksum");
        try {
            objects.delete(key(), stored.version());
        } catch (ObjectStoreException e) {
            throw new ObjectStoreException(
                    Kind.OUTCOME_UNKNOWN,
                    "damaged object at " + what + "; it could not be deleted: delete generation " + stored.version(),
                    e);
        }
        throw new ObjectStoreException(
                Kind.UNAVAILABLE, "cannot write " + what + "; the object was deleted: try again");
    }

    private StoredObject describe(StorageObject kept) throws ObjectStoreException {
        if (kept.getGeneration() == null || kept.getSize() == null || kept.getCrc32c() == null) {
            // Some servers omit fields, and a customer-supplied key hides the checksum, so fetch the metadata.
            Optional<ObjectWithAttempt> found = objects.find(key());
            if (found.isEmpty()) {
                throw new ObjectStoreException(
                        Kind.OUTCOME_UNKNOWN, request.location() + " was accepted but cannot be found; check it again");
            }
            return requireOwnAttempt(found.get());
        }
        return new StoredObject(
                key(),
                version(kept),
                kept.getSize().longValueExact(),
                GcsObjects.checksum(kept.getCrc32c()),
                request.metadata(),
                kept.getUpdated() == null
                        ? Instant.EPOCH
                        : Instant.ofEpochMilli(kept.getUpdated().getValue()));
    }

    private void requireOpen() {
        if (state != State.OPEN) {
            throw new IllegalStateException("upload of " + key() + " is " + state);
        }
    }

    private static ObjectVersion version(StorageObject kept) {
        return new ObjectVersion(String.valueOf(kept.getGeneration()));
    }

    /** Uses a small buffer for small objects. The number of chunks is unlimited. */
    private static int chunkSize(long expectedBytes) {
        long quanta = Math.min(Math.max(expectedBytes, 0), MAX_CHUNK_BYTES) / ResumableSession.CHUNK_ALIGNMENT + 1;
        return (int) Math.min(quanta * ResumableSession.CHUNK_ALIGNMENT, MAX_CHUNK_BYTES);
    }
}
