package dev.rekindle.cli.snapshot;

import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.bbolt.SnapshotCorruptException.Kind;
import dev.rekindle.cli.failure.CommandHints;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.TrailerPolicy;
import dev.rekindle.snapshot.packed.FileKind;
import dev.rekindle.snapshot.packed.UnpackedStream;
import dev.rekindle.source.Source;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Opens a snapshot file and prefixes errors with its name. */
final class LocalSnapshot {
    private static final String MISSING_HASH_HINT =
            "if this is the db file of a stopped member, which has no trailing SHA-256, pass --allow-missing-hash";

    private LocalSnapshot() {}

    /** An action on an open snapshot. */
    interface Task<T> {
        /** Runs the action, which may write to stdout. */
        T run(SnapshotFile file) throws Exception;
    }

    /** Opens the file, runs the task and closes the file. */
    static <T> T read(Path path, Task<T> task) throws Exception {
        return explained(path.toString(), () -> {
            requireFile(path);
            requireUnpacked(path);
            try (SnapshotFile file = SnapshotFile.open(path)) {
                return task.run(file);
            }
        });
    }

    /** Verifies the snapshot in a pipe. */
    static Scan scanPipe(Path path, TrailerPolicy trailer, Console console) throws Exception {
        SnapshotSource source = Pipes.source(path, console);
        return explained(source.describe(), () -> Scan.of(source, trailer, console));
    }

    private static <T> T explained(String path, Callable<T> action) throws Exception {
        try {
            return action.call();
        } catch (SnapshotCorruptException e) {
            ErrorReport error = ErrorReports.ofSnapshot(path, e);
            throw (e.kind() == Kind.TRAILER_MISSING ? error.withNext(MISSING_HASH_HINT) : error).asException();
        } catch (FileSystemException e) {
            throw ErrorReports.ofFile(path, e).asException();
        }
    }

    /** Rejects compressed files, because these commands need random access to pages. */
    private static void requireUnpacked(Path path) throws CommandFailedException {
        if (Source.isEncrypted(path)) {
            throw encrypted(path.toString());
        }
        byte[] start;
        try (InputStream file = Files.newInputStream(path)) {
            start = file.readNBytes(FileKind.BYTES);
        } catch (IOException e) {
            throw ErrorReports.ofFile(path.toString(), e).asException();
        }
        Optional<FileKind> kind = FileKind.of(start);
        if (kind.isPresent() || UnpackedStream.canUnpack(start)) {
            throw new ErrorReport(
                            ExitCode.SNAPSHOT,
                            Reason.SNAPSHOT_CORRUPT.toString(),
                            path + ": is " + kind.map(FileKind::what).orElse("packed with LZW"),
                            "an etcd snapshot",
                            kind.map(FileKind::toString).orElse("lzw"),
                            kind.map(FileKind::advice)
                                    .orElse("unpack it first, with rekindle snapshot build --replay-increments"))
                    .asException();
        }
    }

    /** Refuses an encrypted backup in a command that takes no key. */
    static CommandFailedException encrypted(String name) {
        return ErrorReport.usage(
                        name + ": is encrypted, and this command takes no key",
                        "with its manifest beside it, decrypt it first: rekindle snapshot build BACKUP plain.db --decrypt-key FILE")
                .asException();
    }

    private static void requireFile(Path path) throws CommandFailedException, IOException {
        if (path.toString().isEmpty()) {
            throw ErrorReport.usage("the name of the snapshot file is empty", "specify a file")
                    .asException();
        }
        if (Pipes.isInput(path)) {
            throw ErrorReport.usage(
                            path + ": is a pipe, and this command needs a regular file",
                            "save the snapshot to a file first; snapshot status, verify and restore read pipes")
                    .asException();
        }
        requireNoDirectory(path, "rekindle verify");
        if (Files.isSymbolicLink(path) && Files.notExists(path)) {
            throw new ErrorReport(
                            ExitCode.ENVIRONMENT,
                            Reason.SOURCE_NOT_FOUND.toString(),
                            path + ": is a broken symbolic link",
                            "",
                            "",
                            "check the link's target")
                    .asException();
        }
        // Unlike Files.exists, this tells a missing file from one that may not be seen.
        if (!Files.readAttributes(path, BasicFileAttributes.class).isRegularFile()) {
            throw new ErrorReport(
                            ExitCode.SNAPSHOT,
                            Reason.SNAPSHOT_CORRUPT.toString(),
                            path + ": is not a regular file",
                            "a regular file",
                            "a socket or device",
                            "copy the snapshot to a file first")
                    .asException();
        }
    }

    /** Rejects a directory and suggests the command that accepts one. */
    static void requireNoDirectory(Path path, String command) throws CommandFailedException {
        if (Files.isDirectory(path)) {
            throw new ErrorReport(
                            ExitCode.SNAPSHOT,
                            Reason.SNAPSHOT_CORRUPT.toString(),
                            path + ": is a directory",
                            "a file",
                            "a directory",
                            "specify the snapshot file, or pass the directory to " + command + " "
                                    + CommandHints.url(path))
                    .asException();
        }
    }
}
