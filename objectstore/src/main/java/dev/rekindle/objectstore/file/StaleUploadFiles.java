package dev.rekindle.objectstore.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Finds and removes the files of uploads whose process died. */
final class StaleUploadFiles {
    /** A younger upload may not be locked yet. */
    static final Duration MIN_AGE = Duration.ofMinutes(1);

    /** Without working locks, a file counts as abandoned after this long without a write. */
    private static final Duration MAX_IDLE_WITHOUT_LOCKS = Duration.ofDays(1);

    private final InstantSource clock;

    StaleUploadFiles(InstantSource clock) {
        this.clock = clock;
    }

    /** Deletes unlocked uploads that are older than both {@code age} and {@link #MIN_AGE}. */
    List<Path> sweep(Path directory, Duration age) throws IOException {
        var removed = new ArrayList<Path>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, FileNames::isForeignUpload)) {
            for (Path file : files) {
                if (isAbandoned(file, age.compareTo(MIN_AGE) < 0 ? MIN_AGE : age)
                        && Files.deleteIfExists(file)
                        && !FileNames.isLock(file)) {
                    removed.add(file);
                }
            }
        }
        return removed;
    }

    /** Sweeps a directory and all below it, while others create and delete files there. Returns the number of uploads. */
    int sweepTree(Path directory, Duration age, boolean deleteEmpty) throws IOException {
        if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            return 0;
        }
        int removed = 0;
        try (DirectoryStream<Path> children = Files.newDirectoryStream(directory)) {
            for (Path child : children) {
                removed += sweepTree(child, age, deleteEmpty);
            }
            removed += sweep(directory, age).size();
            if (deleteEmpty
                    && Files.getLastModifiedTime(directory)
                            .toInstant()
                            .plus(age)
                            .plus(MIN_AGE)
                            .isBefore(clock.instant())) {
                Files.delete(directory);
            }
        } catch (NoSuchFileException | DirectoryNotEmptyException _) {
            // Another sweep has deleted the directory, or it is in use.
        } catch (DirectoryIteratorException e) {
            throw Objects.requireNonNull(e.getCause());
        }
        return removed;
    }

    private boolean isAbandoned(Path file, Duration limit) throws IOException {
        Instant written;
        try {
            written = Files.getLastModifiedTime(file, LinkOption.NOFOLLOW_LINKS).toInstant();
        } catch (NoSuchFileException e) {
            return false;
        }
        Duration age = Duration.between(written, clock.instant());
        // Earlier releases lock the upload itself.
        return age.compareTo(limit) > 0 && isUnlocked(FileNames.lockOf(file), age) && isUnlocked(file, age);
    }

    private static boolean isUnlocked(Path file, Duration age) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            FileLock lock = channel.tryLock();
            return lock != null;
        } catch (NoSuchFileException e) {
            return true;
        } catch (OverlappingFileLockException e) {
            return false;
        } catch (IOException e) {
            return age.compareTo(MAX_IDLE_WITHOUT_LOCKS) > 0;
        }
    }
}
