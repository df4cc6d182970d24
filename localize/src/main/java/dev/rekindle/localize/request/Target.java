package dev.rekindle.localize.request;

import dev.rekindle.localize.failure.UsageException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The location of a member.
 *
 * @param dataDir etcd's {@code --data-dir}; created if missing; may be a mount point that contains {@code lost+found}
 * @param walDir etcd's {@code --wal-dir}, if it is outside {@code member/}; may be on another volume
 * @param existingData how to treat data that this restore did not create
 * @param ownership the owner of the new files
 */
public record Target(Path dataDir, Optional<Path> walDir, ExistingData existingData, Ownership ownership) {
    /** Makes the paths absolute and normalizes them. */
    public Target {
        Path data = dataDir.toAbsolutePath().normalize();
        dataDir = data;
        walDir = walDir.map(path -> path.toAbsolutePath().normalize())
                .filter(path -> !path.equals(data.resolve("member/wal")));
    }

    /** Creates a target from user input. Rejects a WAL directory that collides with the data directory's layout. */
    public static Target of(Path dataDir, Optional<Path> walDir, ExistingData existingData, Ownership ownership)
            throws UsageException {
        Target target = new Target(dataDir, walDir, existingData, ownership);
        if (target.walDir.isPresent()) {
            Path wal = target.walDir.get();
            if (wal.equals(target.dataDir)
                    || wal.startsWith(target.dataDir.resolve("member"))
                    || wal.startsWith(target.dataDir.resolve(".rekindle"))) {
                throw new UsageException("wal-dir " + wal + ": must be member/wal of the data directory "
                        + target.dataDir + ", or be outside its member/ and .rekindle/");
            }
        }
        return target;
    }
}
