package dev.rekindle.objectstore.net;

import dev.rekindle.objectstore.ObjectStoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ReadableByteChannel;
import org.jspecify.annotations.Nullable;

/**
 * Reads a range of one version of an object. After a lost connection it resumes at the same byte, so it never ends
 * early. A store supplies the request, which must pin the version, and decides when to give up.
 */
public abstract class ResumingRange implements ReadableByteChannel {
    private static final int BUFFER_BYTES = 64 << 10;

    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final String location;
    private long position;
    private @Nullable Body body;
    private boolean open = true;

    /** The body of a response. */
    public interface Body {
        /** Reads up to {@code max} bytes, and returns their number or -1. */
        int read(byte[] buffer, int max) throws IOException;

        /** Discards the connection without reading the rest. */
        void abort();

        /** Ends a response that was read completely. */
        default void release() {
            abort();
        }
    }

    protected ResumingRange(String location, long position) {
        this.location = location;
        this.position = position;
    }

    /** Returns the offset after the range's last byte. */
    protected abstract long end();

    /** Requests the bytes from {@link #position()} on. An {@link ObjectStoreException} ends the read. */
    protected abstract Body request() throws IOException;

    /** Waits before the next request, or throws if there were too many failures in a row. */
    protected abstract void failed(IOException cause) throws ObjectStoreException;

    /** Notes bytes that have arrived. */
    protected abstract void received(byte[] bytes, int count);

    /** Checks the whole range before its end is reported. */
    protected void verify() throws ObjectStoreException {}

    protected final long position() {
        return position;
    }

    /** Starts with a response that is already open. */
    protected final void begin(Body first) {
        body = first;
    }

    @Override
    public final int read(ByteBuffer target) throws IOException {
        if (!open) {
            throw new ClosedChannelException();
        }
        if (position == end()) {
            verify();
            return -1;
        }
        if (!target.hasRemaining()) {
            return 0;
        }
        while (true) {
            if (Thread.currentThread().isInterrupted()) {
                throw new ObjectStoreException(
                        ObjectStoreException.Kind.INTERRUPTED, "interrupted while reading " + location);
            }
            try {
                return readOnce(target);
            } catch (ObjectStoreException e) {
                throw e;
            } catch (IOException e) {
                disconnect();
                failed(e);
            }
        }
    }

    private int readOnce(ByteBuffer target) throws IOException {
        Body current = body == null ? request() : body;
        body = current;
        int count = current.read(buffer, (int) Math.min(Math.min(target.remaining(), BUFFER_BYTES), end() - position));
        if (count <= 0) {
            throw new IOException("it ended " + (end() - position) + " bytes early");
        }
        received(buffer, count);
        target.put(buffer, 0, count);
        position += count;
        if (position == end()) {
            body = null;
            current.release();
        }
        return count;
    }

    @Override
    public final boolean isOpen() {
        return open;
    }

    @Override
    public final void close() {
        open = false;
        disconnect();
    }

    private void disconnect() {
        Body current = body;
        body = null;
        if (current != null) {
            current.abort();
        }
    }
}
