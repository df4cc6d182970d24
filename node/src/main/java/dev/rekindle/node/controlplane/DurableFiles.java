package dev.rekindle.node.controlplane;

import dev.rekindle.localize.disk.DiskFile;
import dev.rekindle.localize.disk.PosixDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;

/** Changes files so that a crash leaves the old state or the new. */
public final class DurableFiles {
    /** Only the owner may read such a file. */
    public static final int PRIVATE = 0600;

    private DurableFiles() {}

    /** Creates or replaces a file, and creates its directory. The kubelet ignores the temporary name. */
    public static void write(Path file, byte[] content, int mode) throws IOException {
        Path directory = Files.createDirectories(parent(file));
        Path temporary = directory.resolve(".rekindle-new");
        Files.deleteIfExists(temporary);
        try (DiskFile created = new PosixDisk().create(temporary, mode)) {
            created.write(ByteBuffer.wrap(content), 0);
            created.sync();
            rename(temporary, file);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** Renames within a directory, replacing the target. */
    public static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        new PosixDisk().syncDirectory(parent(to));
    }

    /** Creates a directory that only its owner can enter, unless it exists. */
    public static Path privateDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(parent(directory));
            new PosixDisk().createDirectory(directory, 0700);
        }
        return directory;
    }

    private static Path parent(Path path) {
        return Objects.requireNonNull(path.toAbsolutePath().getParent());
    }
}
