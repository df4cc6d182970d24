package dev.rekindle.localize.decode;

import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.failure.SnapshotRefusedException;
import dev.rekindle.localize.source.SnapshotStream;
import dev.rekindle.snapshot.packed.FileKind;
import dev.rekindle.snapshot.packed.PackedFileException;
import dev.rekindle.snapshot.packed.UnpackedStream;
import java.io.IOException;
import java.io.InputStream;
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

    static SnapshotStream open(String name, FileKind kind, SnapshotStream object)
            throws RestoreException, IOException, InterruptedException {
        try {
            return new UnpackingStream(name, UnpackedStream.open(new SourceInputStream(object), kind));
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
}
