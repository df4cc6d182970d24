package dev.rekindle.source.failure;

/** Fails a command with an error report. */
public final class CommandFailedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient ErrorReport error;

    CommandFailedException(ErrorReport error) {
        super(error.message());
        this.error = error;
    }

    public ErrorReport error() {
        return error;
    }
}
