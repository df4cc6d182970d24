package dev.rekindle.objectstore.remote;

import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Tracks open uploads, and keeps the results of completed ones for retries. Thread-safe. */
final class PendingUploads implements AutoCloseable {
    private static final int ID_BYTES = 16;

    private final ConcurrentHashMap<String, Pending> uploads = new ConcurrentHashMap<>();
    private final SecureRandom random = new SecureRandom();
    private final int maxUploads;
    private final Duration idleTimeout;
    private final InstantSource clock;

    /**
     * Creates an empty registry.
     *
     * @param maxUploads the maximum number of open uploads
     * @param idleTimeout the idle time after which an upload or its result is discarded
     */
    PendingUploads(int maxUploads, Duration idleTimeout, InstantSource clock) {
        this.maxUploads = maxUploads;
        this.idleTimeout = idleTimeout;
        this.clock = clock;
    }

    /** Opens an upload in the underlying store. */
    interface UploadOpener {
        Upload open() throws ObjectStoreException;
    }

    /** Starts an upload and returns its ID. */
    String start(UploadOpener opening) throws ObjectStoreException {
        discardIdle();
        if (uploads.values().stream().filter(Pending::isOpen).count() >= maxUploads) {
            throw new ObjectStoreException(
                    Kind.UNAVAILABLE, maxUploads + " uploads are in progress, which is the limit; try again");
        }
        byte[] bytes = new byte[ID_BYTES];
        random.nextBytes(bytes);
        String id = HexFormat.of().formatHex(bytes);
        uploads.put(id, new Pending(opening.open(), clock.instant()));
        return id;
    }

    void write(String id, long offset, ByteBuffer bytes) throws ObjectStoreException {
        find(id).write(offset, bytes, clock.instant());
    }

    StoredObject complete(String id, long size, String crc32c) throws ObjectStoreException {
        return find(id).complete(size, crc32c, clock.instant());
    }

    /** Aborts an incomplete upload. Ignores an unknown ID. */
    void abort(String id) throws ObjectStoreException {
        Pending found = uploads.remove(id);
        if (found != null) {
            found.drop();
        }
    }

    /** Discards uploads that have been idle for too long. */
    void discardIdle() {
        Instant before = clock.instant().minus(idleTimeout);
        for (var entry : List.copyOf(uploads.entrySet())) {
            if (entry.getValue().isIdleSince(before) && uploads.remove(entry.getKey(), entry.getValue())) {
                entry.getValue().dropQuietly();
            }
        }
    }

    private Pending find(String id) throws ObjectStoreException {
        return Optional.ofNullable(uploads.get(id))
                .orElseThrow(() -> new ObjectStoreException(
                        Kind.UNAVAILABLE,
                        "unknown upload: it was idle for too long, or the volume server restarted; try again"));
    }

    @Override
    public void close() {
        uploads.values().forEach(Pending::dropQuietly);
        uploads.clear();
    }

    /** One upload. Scans of all uploads read only volatile fields, because a slow volume holds the lock for long. */
    private static final class Pending {
        private static final int SLICE = 256 << 10;

        private final Upload upload;
        private final CRC32C crc = new CRC32C(); // guarded by this, like written, stored and failure
        private volatile Instant lastActivity;
        private volatile boolean closed;
        private long written;
        private @Nullable StoredObject stored;
        private @Nullable ObjectStoreException failure;

        Pending(Upload upload, Instant now) {
            this.upload = upload;
            this.lastActivity = now;
        }

        boolean isOpen() {
            return !closed;
        }

        boolean isIdleSince(Instant before) {
            return lastActivity.isBefore(before);
        }

        synchronized void write(long offset, ByteBuffer bytes, Instant now) throws ObjectStoreException {
            lastActivity = now;
            if (failure != null) {
                throw failure;
            }
            if (offset + bytes.remaining() == written && bytes.hasRemaining()) {
                return; // a retry after a lost response
            }
            if (closed || offset != written) {
                throw new ObjectStoreException(
                        Kind.UNAVAILABLE,
                        "offset " + offset + " does not continue the " + written + " bytes received; try again");
            }
            crc.update(bytes.duplicate());
            int length = bytes.remaining();
            try {
                writeInSlices(bytes);
            } catch (ObjectStoreException e) {
                failure = e;
                throw e;
            }
            written += length;
        }

        /** Writes small slices, because the JDK caches a direct buffer as large as each thread's largest write. */
        private void writeInSlices(ByteBuffer bytes) throws ObjectStoreException {
            while (bytes.hasRemaining()) {
                int length = Math.min(SLICE, bytes.remaining());
                upload.write(bytes.slice(bytes.position(), length));
                bytes.position(bytes.position() + length);
            }
        }

        synchronized StoredObject complete(long size, String crc32c, Instant now) throws ObjectStoreException {
            lastActivity = now;
            if (stored != null) {
                return stored;
            }
            if (failure != null) {
                throw failure;
            }
            try {
                String came = String.format("%08x", crc.getValue());
                if (closed || size != written || !crc32c.equals(came)) {
                    throw new ObjectStoreException(
                            Kind.UNAVAILABLE,
                            written + " bytes with CRC-32C " + came + " were received, but " + size + " with " + crc32c
                                    + " were sent; nothing was stored, try again");
                }
                stored = upload.complete();
                return stored;
            } catch (ObjectStoreException e) {
                failure = e;
                throw e;
            } finally {
                dropQuietly();
            }
        }

        /** Closes the upload, which aborts it if incomplete. */
        synchronized void drop() throws ObjectStoreException {
            closed = true;
            upload.close();
        }

        /** Ignores errors, because a later sweep deletes the file. */
        synchronized void dropQuietly() {
            try {
                drop();
            } catch (ObjectStoreException e) {
                closed = true;
            }
        }
    }
}
