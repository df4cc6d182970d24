package dev.rekindle.localize.failure;

import dev.rekindle.common.process.ExitCode;

/** The snapshot is readable, but is not the expected one or must not be restored. A retry never helps. */
public final class SnapshotRefusedException extends RestoreException {
    private static final long serialVersionUID = 1L;

    /** Creates a failure with an expected and an actual value. */
    public SnapshotRefusedException(Reason reason, String message, String expected, String found) {
        super(reason, ExitCode.SNAPSHOT, message, expected, found);
    }

    /** Creates a failure without values to compare. */
    public SnapshotRefusedException(Reason reason, String message) {
        this(reason, message, "", "");
    }
}
