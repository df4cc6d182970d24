package dev.rekindle.localize.decode;

import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.failure.SnapshotRefusedException;
import dev.rekindle.localize.source.SnapshotStream;
import dev.rekindle.snapshot.packed.PackedFileException;
import dev.rekindle.snapshot.packed.UnpackedStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serial;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

/** Adapts an {@link UnpackedStream} for a restore. */
final class UnpackingStream implements SnapshotStream {
    private static final int BUFFER_BYTES = 256 << 10;

    private final String name;
    private final InputStream content;
    private final byte[] buffer = new byte[BUFFER_BYTES];

    private UnpackingStream(String name, InputStream content) {
        this.name = name;
        this.content = content;
    }

    static SnapshotStream open(String name, SnapshotStream object)
            throws RestoreException, IOException, InterruptedException {
        try {
            return new UnpackingStream(name, UnpackedStream.open(new SourceInputStream(object)));
        } catch (IOException e) {
            throw translate(name, e);
        }
    }

    /** Returns empty, because the size is known only at the end. */
    @Override
    public OptionalLong size() {
        return OptionalLong.empty();
    }

    @Override
    public int read(ByteBuffer target) throws RestoreException, IOException, InterruptedException {
        try {
            int count = content.read(buffer, 0, Math.min(buffer.length, target.remaining()));
            if (count > 0) {
                target.put(buffer, 0, count);
            }
            return count;
        } catch (IOException e) {
            throw translate(name, e);
        }
    }

    /** Unwraps an error of the source, or reports a damaged packed file as a corrupt snapshot. */
    private static IOException translate(String name, IOException e)
            throws RestoreException, IOException, InterruptedException {
        return switch (e) {
            case SourceInputStream.FailedException failed ->
                switch (failed.getCause()) {
                    case RestoreException cause -> throw cause;
                    case InterruptedException cause -> throw cause;
                    case RuntimeException cause -> throw cause;
                    case IOException cause -> cause;
                    case null, default -> failed;
                };
            case PackedFileException packed ->
                throw new SnapshotRefusedException(
                        Reason.SNAPSHOT_CORRUPT, name + ": " + packed.getMessage(), packed.expected(), packed.found());
            default -> e;
        };
    }

    @Override
    public void close() throws IOException {
        content.close();
    }

    /** Adapts a stored object for the JDK's decoders. Source errors pass through them as a {@link FailedException}. */
    static final class SourceInputStream extends InputStream {
        private final SnapshotStream stored;
        private final byte[] one = new byte[1];

        /** Wraps an error of the source, as opposed to damage in the packed file. */
        static final class FailedException extends IOException {
            @Serial
            private static final long serialVersionUID = 1L;

            FailedException(Exception cause) {
                super(cause);
            }
        }

        SourceInputStream(SnapshotStream stored) {
            this.stored = stored;
        }

        @Override
        public int read() throws IOException {
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            try {
                return length == 0
                        ? 0
                        : stored.read(ByteBuffer.wrap(target, offset, length).slice());
            } catch (Exception e) {
                throw new FailedException(e);
            }
        }

        @Override
        public void close() throws IOException {
            stored.close();
        }
    }
}
