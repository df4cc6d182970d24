package dev.rekindle.localize.datadir;

import dev.rekindle.localize.failure.RestoreException;
import java.io.IOException;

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
}
