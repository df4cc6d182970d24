package dev.rekindle.backup.spool;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Configures the disk buffer for a slow store.
 *
 * @param directory needs space for one backup; the file is unlinked at once, so a crash leaves nothing
 * @param floor the minimum rate in bytes per second; after two seconds below it, the rest of the backup is spooled
 */
public record Spool(Path directory, long floor) {
    /** 20 MB/s. Only a store behind a slow link stays below it. */
    public static final long USUAL_FLOOR = 20_000_000;

    /** Requires a writable directory and a positive rate. */
    public Spool {
        if (floor < 1) {
            throw new IllegalArgumentException(
                    "the minimum rate is " + floor + " bytes per second; it must be positive");
        }
        if (!Files.exists(directory) && !Files.notExists(directory)) {
            throw new IllegalArgumentException(directory + " cannot be reached; check the permissions of its parents");
        }
        if (!Files.isDirectory(directory)) {
            throw new IllegalArgumentException(directory + " is not an existing directory");
        }
        if (!Files.isWritable(directory)) {
            throw new IllegalArgumentException(directory + " is not writable");
        }
    }
}
