package dev.rekindle.controller.status;

import dev.rekindle.api.Reason;

/** A failure with a {@link Reason} and a user-facing message that contains no secret. */
public final class ProblemException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Reason reason;

    /** Creates a problem. The message gives the cause, expected and actual values, and the next step. */
    public ProblemException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** Creates a problem with a cause, which appears in the log but never in a status. */
    public ProblemException(Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    /** Returns the user-facing message. */
    public String userMessage() {
        return String.valueOf(getMessage());
    }
}
