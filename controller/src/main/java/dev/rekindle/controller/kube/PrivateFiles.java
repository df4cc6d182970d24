package dev.rekindle.controller.kube;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A private temporary directory for keys and certificates, deleted on close. {@link #deleteLeftovers} deletes the leftovers of a
 * killed process at the next start.
 */
public final class PrivateFiles implements AutoCloseable {
    private static final String PREFIX = "rekindle-keys-";

    private final Path directory;
    private final Deque<Path> files = new ArrayDeque<>();

    private PrivateFiles(Path directory) {
        this.directory = directory;
    }

    /** Creates the directory in an existing one. Throws {@link UncheckedIOException} if that is not writable. */
    public static PrivateFiles createIn(Path work) {
        try {
            return new PrivateFiles(Files.createTempDirectory(
                    work, PREFIX, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot write to " + work + ", which is needed for keys and certificates", e);
        }
    }

    /** Deletes the leftovers of earlier processes. Call it before the directory is used. */
    public static void deleteLeftovers(Path work) throws IOException {
        try (DirectoryStream<Path> left = Files.newDirectoryStream(work, PREFIX + "*")) {
            for (Path directory : left) {
                try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
                    for (Path file : files) {
                        Files.deleteIfExists(file);
                    }
                }
                Files.deleteIfExists(directory);
            }
        }
    }

    /** Writes a file that only its owner can read. The name must be a plain one, and may appear in messages. */
    public Path write(String name, byte[] content) {
        Path file = directory.resolve(name);
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            files.push(file);
            return Files.write(file, content, StandardOpenOption.TRUNCATE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the file " + name + " in " + directory.getParent(), e);
        }
    }

    @Override
    public void close() {
        try {
            while (!files.isEmpty()) {
                Files.deleteIfExists(files.pop());
            }
            Files.deleteIfExists(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete keys and certificates from " + directory, e);
        }
    }

    @Override
    public String toString() {
        return directory.toString();
    }
}
