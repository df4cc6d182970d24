package dev.rekindle.localize.failure;

import dev.rekindle.common.process.ExitCode;

/**
 * A restore failure with a {@link Reason}. The message tells the user what failed, where, and what to do next, and
 * never contains a secret. Nothing was published unless the message says so.
 */
public abstract sealed class RestoreException extends Exception
        permits EnvironmentException, SnapshotRefusedException, TargetRefusedException, UsageException {
    private static final long serialVersionUID = 1L;

    private final Reason reason;
    private final String expected;
    private final String found;

    RestoreException(Reason reason, ExitCode family, String message, String expected, String found) {
        super(message);
        if (reason.exitCode() != family) {
            throw new IllegalArgumentException(reason + " does not have the exit code " + family);
        }
        this.reason = reason;
        this.expected = expected;
        this.found = found;
    }

    /** Returns why the restore failed. */
    public Reason reason() {
        return reason;
    }

    /** Returns the expected value; empty if there is nothing to compare. */
    public String expected() {
        return expected;
    }

    /** Returns the actual value; empty if there is nothing to compare. */
    public String found() {
        return found;
    }
}
