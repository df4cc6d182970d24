package dev.rekindle.localize.datadir;

import dev.rekindle.localize.failure.RestoreException;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A caller's own check of the target. It runs under the lock, after recovery and before the snapshot is read. The
 * command line needs one, because its flags may differ from etcd's. The init container reads etcd's own.
 */
@FunctionalInterface
public interface TargetCheck {
    /** Accepts every target. */
    TargetCheck NONE = () -> {};

    /** Throws to refuse the restore. */
    void run() throws RestoreException, IOException;

    /** Returns whether etcd may run until the new member is staged, because {@link #staged} stops it. */
    default boolean stopsEtcd() {
        return false;
    }

    /**
     * Runs when the new member is verified and durable, before anything is replaced. Throws to refuse the restore.
     *
     * @param database the staged database; missing if the member starts empty
     */
    default void staged(Path database) throws IOException, InterruptedException {}
}
