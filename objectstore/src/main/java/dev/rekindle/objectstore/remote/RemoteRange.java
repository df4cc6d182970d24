package dev.rekindle.objectstore.remote;

import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.remote.SignedClient.Call;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ReadableByteChannel;
import java.util.Optional;

/**
 * Reads a range of one version in chunks. Each chunk is a request with its own timeout and retries. Not thread-safe.
 */
final class RemoteRange implements ReadableByteChannel {
    private final SignedClient calls;
    private final StoredObject object;
    private final long end;
    private long next;
    private ByteBuffer chunk = ByteBuffer.allocate(0);
    private boolean open = true;

    /** {@code first} is inclusive and {@code end} exclusive. */
    RemoteRange(SignedClient calls, StoredObject object, long first, long end) {
        this.calls = calls;
        this.object = object;
        this.next = first;
        this.end = end;
    }

    @Override
    public int read(ByteBuffer target) throws ObjectStoreException, ClosedChannelException {
        if (!open) {
            throw new ClosedChannelException();
        }
        if (!chunk.hasRemaining()) {
            if (next >= end) {
                return -1;
            }
            fetch();
        }
        int length = Math.min(chunk.remaining(), target.remaining());
        target.put(chunk.slice(chunk.position(), length));
        chunk.position(chunk.position() + length);
        return length;
    }

    private void fetch() throws ObjectStoreException {
        long last = Math.min(end, next + StoreServer.PIECE) - 1;
        Query query = Query.of("key", object.key().value())
                .with("version", object.version().value());
        byte[] bytes = calls.send(new Call(
                        "read " + object.key(),
                        "GET",
                        "/object",
                        query,
                        BodyPublishers.noBody(),
                        Optional.of("bytes=" + next + "-" + last),
                        1))
                .body();
        if (bytes.length != last - next + 1) {
            throw new ObjectStoreException(
                    Kind.UNAVAILABLE,
                    "requested " + (last - next + 1) + " bytes of " + object.key() + ", " + bytes.length + " received");
        }
        chunk = ByteBuffer.wrap(bytes);
        next = last + 1;
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void close() {
        open = false;
        chunk = ByteBuffer.allocate(0);
    }
}
