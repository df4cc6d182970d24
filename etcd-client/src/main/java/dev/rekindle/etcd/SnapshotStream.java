package dev.rekindle.etcd;

import dev.rekindle.etcd.EtcdException.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Streams a member's snapshot with backpressure. Not thread-safe.
 *
 * <p>Read until {@code -1}: the SHA-256 trailer arrives in a separate message after {@code remaining_bytes} reaches
 * zero (etcd {@code server/etcdserver/api/v3rpc/maintenance.go}). The stream ends normally only after exactly the
 * announced size plus the 32-byte trailer. It does not validate the content.
 */
public final class SnapshotStream implements AutoCloseable {
    private static final int TRAILER_BYTES = 32;

    private final Endpoint endpoint;
    private final StreamLimits limits;
    private final SnapshotCall call;
    private Optional<SnapshotMessage> current = Optional.empty();
    private long received;
    private long databaseBytes = -1;
    private boolean ended;

    private SnapshotStream(Endpoint endpoint, StreamLimits limits, SnapshotCall call) {
        this.endpoint = endpoint;
        this.limits = limits;
        this.call = call;
    }

    static SnapshotStream open(GrpcCalls calls, StreamLimits limits) throws EtcdException {
        try {
            return start(calls, limits);
        } catch (EtcdException e) {
            // The token may have expired since the last call. Nothing was read yet, so a retry is safe.
            if (e.kind() != Kind.UNAUTHENTICATED || !calls.canLogInAgain(cause(e))) {
                throw e;
            }
            calls.forgetToken();
            return start(calls, limits);
        }
    }

    private static SnapshotStream start(GrpcCalls calls, StreamLimits limits) throws EtcdException {
        var stream = new SnapshotStream(calls.endpoint(), limits, SnapshotCall.start(calls, limits));
        try {
            stream.advance();
            return stream;
        } catch (EtcdException e) {
            stream.close();
            throw e;
        }
    }

    /** Returns the announced size, including the trailer. */
    public long totalBytes() {
        return databaseBytes + TRAILER_BYTES;
    }

    /** Returns the bytes received, including the unread part of the current message. */
    public long receivedBytes() {
        return received;
    }

    /**
     * Fills an array-backed buffer, blocking as needed. Returns the number of bytes read, or -1 at the end. Fails with
     * {@code STALLED}, {@code TRUNCATED}, {@code TIMEOUT}, {@code CANCELLED} or a connection error.
     */
    public int read(ByteBuffer target) throws EtcdException {
        int before = target.remaining();
        while (target.hasRemaining() && !ended) {
            if (current.isPresent() && current.get().hasRemaining()) {
                readFrom(current.get(), target);
            } else {
                advance();
            }
        }
        int put = before - target.remaining();
        return put == 0 && ended ? -1 : put;
    }

    /** Cancels the call unless it has ended, so that the member closes its read transaction. */
    @Override
    public void close() {
        call.cancel();
        release();
    }

    private void readFrom(SnapshotMessage message, ByteBuffer target) throws EtcdException {
        try {
            message.readInto(target);
        } catch (IOException e) {
            throw unexpected("a message of the snapshot is malformed: " + e.getMessage());
        }
    }

    private void release() {
        current.ifPresent(SnapshotMessage::close);
        current = Optional.empty();
    }

    private void advance() throws EtcdException {
        release();
        current = call.next(limits.noProgress());
        if (current.isEmpty()) {
            requireComplete();
            ended = true;
            return;
        }
        SnapshotMessage message = current.get();
        if (databaseBytes < 0) {
            databaseBytes = announced(message);
        }
        check(message);
        received += message.length();
    }

    private long announced(SnapshotMessage first) throws EtcdException {
        long remaining = first.remainingBytes();
        long total = remaining + first.length();
        if (remaining < 0 || total < 0 || total > Long.MAX_VALUE - TRAILER_BYTES || first.length() == 0) {
            throw unexpected("the first message of the snapshot announces " + Long.toUnsignedString(remaining)
                    + " bytes and carries " + first.length());
        }
        return total;
    }

    private void check(SnapshotMessage message) throws EtcdException {
        int length = message.length();
        long remaining = message.remainingBytes();
        if (received < databaseBytes) {
            if (length == 0) {
                throw new EtcdException(
                        Kind.STALLED,
                        endpoint,
                        "snapshot made no progress: an empty message after " + received + " of " + databaseBytes
                                + " bytes, which etcd sends when it cannot read its own database; check that member's disk");
            }
            if (received + length + remaining != databaseBytes) {
                throw unexpected("after " + (received + length) + " of " + databaseBytes
                        + " bytes the snapshot announces " + Long.toUnsignedString(remaining) + " more");
            }
        } else if (remaining != 0 || received + length > totalBytes()) {
            throw unexpected("the snapshot exceeds its announced size of " + totalBytes() + " bytes");
        }
    }

    private void requireComplete() throws EtcdException {
        if (databaseBytes < 0 || received != totalBytes()) {
            String expected = databaseBytes < 0 ? "any" : String.valueOf(totalBytes());
            throw new EtcdException(
                    Kind.TRUNCATED,
                    endpoint,
                    "snapshot ended early: expected " + expected + " bytes, received " + received
                            + "; try again, and use another member if it repeats");
        }
    }

    private EtcdException unexpected(String what) {
        return new EtcdException(Kind.UNEXPECTED, endpoint, what + "; this is not a valid etcd response");
    }

    private static Throwable cause(EtcdException e) {
        Throwable cause = e.getCause();
        return cause == null ? e : cause;
    }
}
