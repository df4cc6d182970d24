package dev.rekindle.source;

import dev.rekindle.bbolt.PositionalSource;
import dev.rekindle.common.files.LocalFiles;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.localize.source.SnapshotStream;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.ScanProgress;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.snapshot.SnapshotScanner;
import dev.rekindle.snapshot.TrailerPolicy;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Stream;

/** Holds decoded snapshots. They contain every Secret, so they are private and vanish with the process. */
public record ScratchSpace(Path directory, Caller caller) {
    private static final String PREFIX = "rekindle-recover-";
    private static final int BUFFER_BYTES = 256 << 10;

    /** Collects no rows, to save memory. A member's db has no trailer, and a manifest's SHA-256 covers it. */
    private static final ScanOptions SCAN = ScanOptions.snapshot().trailer(TrailerPolicy.OPTIONAL);

    interface Check {
        void verify(SnapshotReport report) throws CommandFailedException;
    }

    /** Uses the given directory, or else prefers one on a disk. */
    public static ScratchSpace of(Optional<Path> given, Caller caller) throws CommandFailedException {
        if (given.isPresent() && !Files.isDirectory(given.get())) {
            throw ErrorReport.usage("--scratch-dir " + given.get() + " is not a directory", "create it first")
                    .asException();
        }
        Path usual = Path.of(Optional.ofNullable(caller.environment().get("TMPDIR"))
                .filter(name -> !name.isBlank())
                .orElseGet(() -> System.getProperty("java.io.tmpdir")));
        return new ScratchSpace(
                given.or(() -> Stream.of(usual, Path.of("/var/tmp"))
                                .filter(ScratchSpace::isWritableDisk)
                                .findFirst())
                        .orElse(usual),
                caller);
    }

    private static boolean isWritableDisk(Path directory) {
        try {
            return Files.isWritable(directory)
                    && !Files.getFileStore(directory).type().matches("tmpfs|ramfs");
        } catch (IOException _) {
            return false;
        }
    }

    /** Creates a private directory, and deletes those that killed runs have left. */
    public BuildDirectory newDirectory() throws IOException {
        BuildDirectory work = BuildDirectory.create(directory);
        work.deleteAbandoned(caller);
        return work;
    }

    /** Creates a file that only its owner can read. */
    static FileChannel createPrivate(Path file) throws IOException {
        return LocalFiles.open(file, LocalFiles.PRIVATE, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    /** Verifies a plain file where it is, and anything else while it is copied. The size is 0 if unknown. */
    SnapshotFile read(SnapshotSource source, Optional<Path> plain, long size, Check check)
            throws IOException, CommandFailedException, RestoreException, InterruptedException {
        var scanner = new SnapshotScanner(SCAN);
        SnapshotFile file = plain.isPresent() ? SnapshotFile.open(plain.get()) : copy(source, size, scanner);
        try {
            check.verify(plain.isPresent() ? file.scan(SCAN, ScanProgress.SILENT) : scanner.finish());
            return file;
        } catch (IOException | CommandFailedException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private SnapshotFile copy(SnapshotSource source, long size, SnapshotScanner scanner)
            throws IOException, CommandFailedException, RestoreException, InterruptedException {
        FileChannel copy = openUnlinked(LocalFiles.createTempFile(directory, PREFIX, ""));
        try (SnapshotStream stream = source.open()) {
            requireRoom(Math.max(size, stream.size().orElse(0)));
            ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
            while (stream.read(buffer.clear()) >= 0) {
                scanner.update(buffer.flip().duplicate());
                // Only unpacking tells the size of another tool's snapshot.
                requireRoom(BUFFER_BYTES);
                while (buffer.hasRemaining()) {
                    int _ = copy.write(buffer);
                }
            }
        } catch (IOException | CommandFailedException | RestoreException | InterruptedException | RuntimeException e) {
            copy.close();
            throw e;
        }
        return SnapshotFile.open(PositionalSource.of(copy));
    }

    private void requireRoom(long bytes) throws IOException, CommandFailedException {
        try {
            Replay.requireRoom(directory.resolve(PREFIX), bytes);
        } catch (CommandFailedException e) {
            throw withAdvice(e);
        }
    }

    private static CommandFailedException withAdvice(CommandFailedException e) {
        return e.error().reason().equals(Reason.NO_SPACE.toString())
                ? e.error()
                        .withNext("make room, or pass --scratch-dir with a directory on another volume")
                        .asException()
                : e;
    }

    /** Builds a point in time. That needs named files, so they are in a private directory until it is done. */
    SnapshotFile build(Replay replay)
            throws IOException, CommandFailedException, RestoreException, InterruptedException {
        try (var work = newDirectory()) {
            // A signal may end the program without unwinding this thread.
            Runtime.getRuntime().addShutdownHook(new Thread(() -> closeQuietly(work)));
            Path file = work.path().resolve("snapshot");
            BuiltSnapshot _ = replay.build(file);
            // NFS cannot delete a directory with an open file.
            Path outside =
                    Files.move(file, LocalFiles.createTempFile(directory, PREFIX, ""), StandardCopyOption.ATOMIC_MOVE);
            return SnapshotFile.open(PositionalSource.of(openUnlinked(outside)));
        } catch (CommandFailedException e) {
            throw withAdvice(e);
        }
    }

    private static void closeQuietly(BuildDirectory work) {
        try {
            work.close();
        } catch (IOException _) {
            // It is gone already, or the next build deletes it.
        }
    }

    /** On Unix the JDK unlinks the file at once. Windows deletes it when the process ends, in whatever way. */
    private static FileChannel openUnlinked(Path file) throws IOException {
        return FileChannel.open(
                file, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
    }
}
