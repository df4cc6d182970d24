package dev.rekindle.cli.keep;

import dev.rekindle.cli.console.ByteSize;
import dev.rekindle.cli.failure.Complaint;
import dev.rekindle.localize.failure.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What backups must leave free of the volume that they lie on: others live there too, most often etcd itself, which stops taking writes when it is full.
 *
 * @param minimum in bytes; 0 demands nothing
 */
record Room(Volume volume, long minimum) {
    /** Demands nothing. */
    static final Room ANY = new Room(() -> Long.MAX_VALUE, 0);

    /** Where backups lie. */
    interface Volume {
        /** Bytes that may still be written. */
        long free() throws IOException;
    }

    /** What the volume of this directory must have left. */
    static Room of(Path directory, long minimum) {
        return new Room(() -> Files.getFileStore(directory).getUsableSpace(), minimum);
    }

    /** Whether a backup of so many bytes leaves enough. */
    boolean isFor(long bytes) throws IOException {
        return volume.free() - bytes >= minimum;
    }

    /** Why there is none. */
    Complaint shortage(long bytes) throws IOException {
        return new Complaint(
                ExitCode.ENVIRONMENT,
                "NoRoom",
                "backup not started: writing " + ByteSize.of(bytes) + " would leave less free space than --min-free",
                ByteSize.of(bytes + minimum) + " free",
                ByteSize.of(volume.free()),
                "keep fewer backups or use a larger volume; the newest backup is always kept");
    }
}
