package dev.rekindle.source;

import dev.rekindle.common.files.LocalFiles;
import dev.rekindle.localize.disk.DiskLock;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/** The scratch space of one {@link Replay}. Its lock tells later builds whether it is still in use. */
public record BuildDirectory(Path path, DiskLock lock) implements AutoCloseable {
    private static final String PREFIX = "rekindle-build-";
    private static final String LOCK = "build.lock";
    /** Its locks and deletions also work on Windows. */
    private static final PosixDisk DISK = new PosixDisk();

    public static BuildDirectory create(Path parent) throws IOException {
        Path path = LocalFiles.createTempDirectory(parent, PREFIX);
        return new BuildDirectory(
                path,
                DISK.tryLock(path.resolve(LOCK))
                        .orElseThrow(() -> new IOException(path + ": was taken by another build; try again")));
    }

    /** Deletes what this user's killed builds have left beside it, which is not encrypted. */
    public void deleteAbandoned(Caller caller) {
        try (DirectoryStream<Path> siblings = Files.newDirectoryStream(path.resolveSibling(""), PREFIX + "[0-9]*")) {
            for (Path other : siblings) {
                if (Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)
                        && Files.exists(other.resolve(LOCK))
                        && Files.getOwner(other).equals(Files.getOwner(path))) {
                    Optional<DiskLock> free = DISK.tryLock(other.resolve(LOCK));
                    if (free.isPresent()) {
                        new BuildDirectory(other, free.get()).close();
                        caller.note("note: deleted " + other + ", which a killed build had left");
                    }
                }
            }
        } catch (IOException e) {
            caller.note("note: cannot clean up after earlier builds: "
                    + ErrorReports.of(e).message());
        }
    }

    /** Releases the lock first, because NFS cannot delete a directory with an open file. */
    @Override
    public void close() throws IOException {
        try (lock) {
            Files.deleteIfExists(path.resolve(LOCK));
        }
        DISK.deleteTree(path);
    }
}
