package dev.rekindle.backup;

import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.Checksum;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPage;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.PageToken;
import dev.rekindle.objectstore.ReadTicket;
import dev.rekindle.objectstore.StoreProbe;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.repository.BackupKeys;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Lets the backup pipeline write its snapshot to a pipe. The manifest is dropped.
 *
 * <p>Written bytes cannot be taken back. So etcd's trailing SHA-256 is withheld until every check has passed, and a
 * restore refuses what a failed backup has left in the pipe.
 */
final class PipeStore implements ObjectStore {
    /** The keys of the one backup that this store takes. */
    static final BackupKeys KEYS = BackupKeys.beside(new ObjectKey("snapshot.db"));

    private static final int TRAILER_BYTES = 32;
    private static final int BUFFER_BYTES = 256 << 10;

    private final OutputStream pipe;
    private final String name;
    private final Map<ObjectKey, StoredObject> completed = new HashMap<>();
    private volatile boolean started;

    PipeStore(OutputStream pipe, String name) {
        this.pipe = pipe;
        this.name = name;
    }

    /** Returns whether bytes were written, after which no other member can be tried. */
    boolean isStarted() {
        return started;
    }

    @Override
    public String location() {
        return name;
    }

    @Override
    public Upload create(ObjectKey key, Metadata metadata, long expectedBytes) {
        return new PipeUpload(key, key.equals(KEYS.object()) ? pipe : OutputStream.nullOutputStream());
    }

    @Override
    public Optional<StoredObject> head(ObjectKey key) {
        return Optional.ofNullable(completed.get(key));
    }

    @Override
    public ReadableByteChannel read(ObjectKey key, ObjectVersion version, ByteRange range) throws ObjectStoreException {
        throw writeOnly();
    }

    @Override
    public ObjectPage list(ObjectPrefix prefix) throws ObjectStoreException {
        throw writeOnly();
    }

    @Override
    public ObjectPage list(ObjectPrefix prefix, PageToken token) throws ObjectStoreException {
        throw writeOnly();
    }

    @Override
    public void delete(ObjectKey key, ObjectVersion version) throws ObjectStoreException {
        throw writeOnly();
    }

    @Override
    public ReadTicket ticket(ObjectKey key, ObjectVersion version, Duration life) throws ObjectStoreException {
        throw writeOnly();
    }

    @Override
    public StoreProbe probe(ObjectPrefix prefix) throws ObjectStoreException {
        throw writeOnly();
    }

    @Override
    public int sweep(ObjectPrefix prefix, Duration age) {
        return 0;
    }

    @Override
    public void close() {
        // The caller owns the pipe.
    }

    private ObjectStoreException writeOnly() {
        return new ObjectStoreException(ObjectStoreException.Kind.UNSUPPORTED, name + " can only be written");
    }

    private final class PipeUpload implements Upload {
        private final ObjectKey key;
        private final OutputStream target;
        private final CRC32C crc = new CRC32C();
        private final byte[] buffer = new byte[BUFFER_BYTES];
        private int held;
        private long size;

        PipeUpload(ObjectKey key, OutputStream target) {
            this.key = key;
            this.target = target;
        }

        @Override
        public ObjectKey key() {
            return key;
        }

        @Override
        public void write(ByteBuffer bytes) throws ObjectStoreException {
            while (bytes.hasRemaining()) {
                if (held == buffer.length) {
                    send(held - TRAILER_BYTES);
                }
                int count = Math.min(bytes.remaining(), buffer.length - held);
                bytes.get(buffer, held, count);
                held += count;
            }
        }

        private void send(int count) throws ObjectStoreException {
            started = true;
            try {
                target.write(buffer, 0, count);
                target.flush();
            } catch (ClosedByInterruptException e) {
                throw new ObjectStoreException(ObjectStoreException.Kind.INTERRUPTED, "interrupted", e);
            } catch (IOException e) {
                throw new ObjectStoreException(
                        ObjectStoreException.Kind.UNAVAILABLE,
                        "cannot write the snapshot to " + name + ": " + e.getMessage()
                                + "; check its reader or its disk, and discard what was written",
                        e);
            }
            crc.update(buffer, 0, count);
            size += count;
            held -= count;
            System.arraycopy(buffer, count, buffer, 0, held);
        }

        @Override
        public Optional<Path> staged() {
            return Optional.empty();
        }

        @Override
        public StoredObject complete() throws ObjectStoreException {
            send(held);
            var object = new StoredObject(
                    key,
                    new ObjectVersion("piped"),
                    size,
                    Optional.of(Checksum.crc32c(crc.getValue())),
                    Metadata.NONE,
                    Instant.EPOCH);
            completed.put(key, object);
            return object;
        }

        @Override
        public void abort() {
            // The withheld bytes are never sent.
        }

        @Override
        public void close() {
            abort();
        }
    }
}
