package dev.rekindle.source;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.localize.source.SnapshotStream;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Builds a local snapshot file from a full backup and later changes. */
@FunctionalInterface
public interface Replay {
    /** Writes and verifies a new private file, after checking for room. Its directory is also the scratch space. */
    BuiltSnapshot build(Path file) throws IOException, RestoreException, CommandFailedException, InterruptedException;

    /** Copies a source to a new file. */
    static void download(SnapshotSource source, Path copy) throws IOException, RestoreException, InterruptedException {
        ByteBuffer buffer = ByteBuffer.allocate(1 << 20);
        try (SnapshotStream stream = source.open();
                FileChannel file = ScratchSpace.createPrivate(copy)) {
            while (stream.read(buffer.clear()) >= 0) {
                buffer.flip();
                while (buffer.hasRemaining()) {
                    int _ = file.write(buffer);
                }
            }
        }
    }

    /** Fails unless the volume of a new file has this many bytes free. */
    static void requireRoom(Path file, long bytes) throws IOException, CommandFailedException {
        Path directory = file.toAbsolutePath().resolveSibling("");
        long free = new PosixDisk().usableSpace(directory);
        if (free < bytes) {
            throw ErrorReport.of(
                            ExitCode.ENVIRONMENT,
                            Reason.NO_SPACE.toString(),
                            "building the snapshot needs about " + ByteSize.of(bytes) + " in " + directory
                                    + ", which has " + ByteSize.of(free)
                                    + " free; make room, or run rekindle snapshot build on another volume")
                    .asException();
        }
    }
}
