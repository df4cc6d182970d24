package dev.rekindle.localize.failure;

import dev.rekindle.common.process.ExitCode;

/** The request is invalid: a ticket, flag or variable is missing, malformed or contradicts another. */
public final class UsageException extends RestoreException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates a failure. The message names the flag, file or variable and its expected form, and never quotes a secret.
     */
    public UsageException(String message) {
        super(Reason.BAD_REQUEST, ExitCode.USAGE, message, "", "");
    }
}
