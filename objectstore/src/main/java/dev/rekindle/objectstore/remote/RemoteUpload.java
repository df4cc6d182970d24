package dev.rekindle.objectstore.remote;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.objectstore.remote.SignedClient.Call;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;

/** Sends an object in chunks and then publishes it. */
final class RemoteUpload implements Upload {
    /** How often the completion may time out while a slow volume syncs. The request is idempotent. */
    private static final int MAX_COMPLETION_TIMEOUTS = 10;

    private final SignedClient calls;
    private final ObjectKey key;
    private final String id;
    private final CRC32C crc = new CRC32C();
    private final byte[] chunk = new byte[StoreServer.PIECE];
    private int filled;
    private long sent;
    private State state = State.OPEN;

    private enum State {
        OPEN,
        FAILED,
        OVER
    }

    RemoteUpload(SignedClient calls, ObjectKey key, String id) {
        this.calls = calls;
        this.key = key;
        this.id = id;
    }

    @Override
    public ObjectKey key() {
        return key;
    }

    @Override
    public void write(ByteBuffer bytes) throws ObjectStoreException {
        requireOpen();
        while (bytes.hasRemaining()) {
            int length = Math.min(bytes.remaining(), chunk.length - filled);
            bytes.get(chunk, filled, length);
            filled += length;
            if (filled == chunk.length) {
                send();
            }
        }
    }

    private void send() throws ObjectStoreException {
        try {
            calls.sendForJson(
                    new Call(
                            "write " + key,
                            "PUT",
                            "/uploads",
                            Query.of("id", id).with("offset", String.valueOf(sent)),
                            BodyPublishers.ofByteArray(chunk, 0, filled),
                            Optional.empty(),
                            1),
                    JsonMessages.Done.class);
        } catch (ObjectStoreException e) {
            state = State.FAILED;
            throw e;
        }
        crc.update(chunk, 0, filled);
        sent += filled;
        filled = 0;
    }

    @Override
    public Optional<Path> staged() {
        return Optional.empty();
    }

    @Override
    public StoredObject complete() throws ObjectStoreException {
        requireOpen();
        if (filled > 0) {
            send();
        }
        Query query = Query.of("id", id)
                .with("size", String.valueOf(sent))
                .with("crc32c", String.format("%08x", crc.getValue()));
        try {
            StoredObject stored = calls.sendForJson(
                            new Call(
                                    "store " + key,
                                    "POST",
                                    "/complete",
                                    query,
                                    BodyPublishers.noBody(),
                                    Optional.empty(),
                                    MAX_COMPLETION_TIMEOUTS),
                            JsonMessages.Stored.class)
                    .object();
            state = State.OVER;
            return stored;
        } catch (ObjectStoreException e) {
            state = State.FAILED;
            if (e.kind() == Kind.UNAVAILABLE || e.kind() == Kind.INTERRUPTED) {
                throw new ObjectStoreException(
                        e.kind() == Kind.UNAVAILABLE ? Kind.OUTCOME_UNKNOWN : Kind.INTERRUPTED,
                        "it is not known whether " + key + " was stored: " + e.getMessage(),
                        e);
            }
            throw e;
        }
    }

    @Override
    public void abort() {
        if (state == State.OVER) {
            return;
        }
        state = State.OVER;
        boolean interrupted = Thread.interrupted();
        try {
            calls.sendOnce(new Call("abort the upload of " + key, "DELETE", "/uploads", Query.of("id", id)));
        } catch (IOException e) {
            // The server discards idle uploads.
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        abort();
    }

    private void requireOpen() throws ObjectStoreException {
        if (state != State.OPEN) {
            throw new ObjectStoreException(Kind.UNSUPPORTED, "the upload of " + key + " is closed or has failed");
        }
    }
}
