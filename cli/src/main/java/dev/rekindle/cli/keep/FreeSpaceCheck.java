package dev.rekindle.cli.keep;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reserves free space on the backup volume. etcd often shares it, and stops accepting writes when it is full.
 *
 * @param minimum the bytes to keep free
 */
record FreeSpaceCheck(Volume volume, long minimum) {
    /** Always passes. */
    static final FreeSpaceCheck DISABLED = new FreeSpaceCheck(() -> Long.MAX_VALUE, 0);

    interface Volume {
        /** Returns the usable space in bytes. */
        long free() throws IOException;
    }

    /** Creates a check for the volume of a directory. */
    static FreeSpaceCheck of(Path directory, long minimum) {
        return new FreeSpaceCheck(() -> usableSpace(directory), minimum);
    }

    /** A FileStore needs a mount point, which a chroot may lack. It is asked only to tell a full disk from an error. */
    private static long usableSpace(Path directory) throws IOException {
        long bytes = directory.toFile().getUsableSpace();
        return bytes > 0 ? bytes : Files.getFileStore(directory).getUsableSpace();
    }

    /** Returns whether a backup of this size leaves enough space. */
    boolean hasSpaceFor(long bytes) throws IOException {
        return missing(bytes) <= 0;
    }

    /** Returns how many bytes must be freed before a backup of this size. */
    long missing(long bytes) throws IOException {
        return bytes + minimum - volume.free();
    }

    /** Creates the error for insufficient space. */
    ErrorReport shortage(long bytes) throws IOException {
        return new ErrorReport(
                ExitCode.ENVIRONMENT,
                "NoRoom",
                "backup not started: writing " + ByteSize.of(bytes) + " would leave less free space than --min-free",
                ByteSize.of(bytes + minimum) + " free",
                ByteSize.of(volume.free()),
                "keep fewer backups or use a larger volume; the newest backup is always kept");
    }
}
