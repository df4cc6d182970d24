package dev.rekindle.localize.failure;

import dev.rekindle.common.process.ExitCode;

/** A failure of the network, disk or permissions. A retry may succeed. */
public final class EnvironmentException extends RestoreException {
    private static final long serialVersionUID = 1L;

    /** Creates a failure with an expected and an actual value. */
    public EnvironmentException(Reason reason, String message, String expected, String found) {
        super(reason, ExitCode.ENVIRONMENT, message, expected, found);
    }

    /** Creates a failure without values to compare. */
    public EnvironmentException(Reason reason, String message) {
        this(reason, message, "", "");
    }
}
