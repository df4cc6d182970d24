package dev.rekindle.etcd;

import io.grpc.Detachable;
import io.grpc.MethodDescriptor;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * One {@code etcdserverpb.SnapshotResponse}. The blob stays in the network buffers until it is read; protobuf's parser
 * would copy it twice. The owner must close the message.
 *
 * <p>Not thread-safe. Ignores the header, which etcd leaves empty, and any fields after the blob.
 */
final class SnapshotMessage implements AutoCloseable {
    private static final int REMAINING_BYTES = 2;
    private static final int BLOB = 3;

    /** Protobuf wire types. etcd uses no groups (3 and 4). */
    private static final int VARINT = 0;

    private static final int FIXED64 = 1;
    private static final int LENGTH_DELIMITED = 2;
    private static final int FIXED32 = 5;

    private static final int MAX_VARINT_BYTES = 10;

    /** Only parses responses. */
    static final MethodDescriptor.Marshaller<SnapshotMessage> MARSHALLER = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(SnapshotMessage value) {
            throw new UnsupportedOperationException("a client sends no snapshot");
        }

        @Override
        public SnapshotMessage parse(InputStream in) {
            try {
                // gRPC closes its stream after this call; a detached stream stays open.
                return SnapshotMessage.read(in instanceof Detachable owned ? owned.detach() : copy(in));
            } catch (IOException e) {
                throw new UncheckedIOException("malformed SnapshotResponse", e);
            }
        }
    };

    private final long remainingBytes;
    private final int length;
    private final InputStream blob;
    private int consumed;

    private SnapshotMessage(long remainingBytes, int length, InputStream blob) {
        this.remainingBytes = remainingBytes;
        this.length = length;
        this.blob = blob;
    }

    /** Parses up to the blob. Checks lengths against {@code available()}, which is exact for gRPC streams. */
    static SnapshotMessage read(InputStream in) throws IOException {
        long remaining = 0;
        byte[] early = {};
        boolean announced = false;
        for (int first = in.read(); first >= 0; first = in.read()) {
            long tag = varint(in, first);
            int type = (int) tag & 7;
            int field = (int) (tag >>> 3);
            if (field == REMAINING_BYTES && type == VARINT) {
                remaining = varint(in, in.read());
                announced = true;
            } else if (field == BLOB && type == LENGTH_DELIMITED) {
                int length = length(in);
                if (announced) {
                    return new SnapshotMessage(remaining, length, in);
                }
                // No remaining_bytes yet: either it is zero, which protobuf omits, or the fields are in another order.
                early = in.readNBytes(length);
            } else {
                skip(in, type);
            }
        }
        in.close();
        return new SnapshotMessage(remaining, early.length, new ByteArrayInputStream(early));
    }

    /** Returns the unsigned number of database bytes after this blob. */
    long remainingBytes() {
        return remainingBytes;
    }

    int length() {
        return length;
    }

    boolean hasRemaining() {
        return consumed < length;
    }

    /** Copies as much of the blob as fits into an array-backed buffer. */
    void readInto(ByteBuffer target) throws IOException {
        int wanted = Math.min(target.remaining(), length - consumed);
        int read = blob.readNBytes(target.array(), target.arrayOffset() + target.position(), wanted);
        if (read < wanted) {
            throw new EOFException("a blob of " + length + " bytes ends after " + (consumed + read));
        }
        target.position(target.position() + read);
        consumed += read;
    }

    /** Releases the network buffers. */
    @Override
    public void close() {
        try {
            blob.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot release a buffer", e);
        }
    }

    private static InputStream copy(InputStream in) throws IOException {
        return new ByteArrayInputStream(in.readAllBytes());
    }

    private static long varint(InputStream in, int first) throws IOException {
        long value = 0;
        int next = first;
        for (int i = 0; i < MAX_VARINT_BYTES; i++) {
            if (next < 0) {
                throw new EOFException("truncated varint");
            }
            value |= (next & 0x7fL) << (7 * i);
            if (next < 0x80) {
                return value;
            }
            next = in.read();
        }
        throw new IOException("a varint of more than " + MAX_VARINT_BYTES + " bytes");
    }

    private static int length(InputStream in) throws IOException {
        long length = varint(in, in.read());
        if (length < 0 || length > in.available()) {
            throw new EOFException(
                    "a field of " + Long.toUnsignedString(length) + " bytes exceeds the remaining " + in.available());
        }
        return (int) length;
    }

    private static void skip(InputStream in, int type) throws IOException {
        switch (type) {
            case VARINT -> varint(in, in.read());
            case FIXED64 -> in.skipNBytes(Long.BYTES);
            case LENGTH_DELIMITED -> in.skipNBytes(length(in));
            case FIXED32 -> in.skipNBytes(Integer.BYTES);
            default -> throw new IOException("wire type " + type);
        }
    }
}
