package dev.rekindle.localize.failure;

import dev.rekindle.common.process.ExitCode;

/** The target must not be changed in its current state. The user has to decide. */
public final class TargetRefusedException extends RestoreException {
    private static final long serialVersionUID = 1L;

    /** Creates a failure with an expected and an actual value. */
    public TargetRefusedException(Reason reason, String message, String expected, String found) {
        super(reason, ExitCode.TARGET, message, expected, found);
    }

    /** Creates a failure without values to compare. */
    public TargetRefusedException(Reason reason, String message) {
        this(reason, message, "", "");
    }
}
