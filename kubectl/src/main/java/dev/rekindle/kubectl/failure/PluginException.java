package dev.rekindle.kubectl.failure;

import dev.rekindle.common.process.ExitCode;

/** A failure with its cause and the next step. */
public final class PluginException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final ExitCode exitCode;
    private final String reason;
    private final String next;

    /**
     * Creates a failure.
     *
     * @param reason a stable code in CamelCase
     * @param message what failed and where; never contains a secret
     * @param next the next step, if possible a command
     */
    public PluginException(ExitCode exitCode, String reason, String message, String next) {
        super(message);
        this.exitCode = exitCode;
        this.reason = reason;
        this.next = next;
    }

    /** Creates a failure for invalid arguments. */
    public static PluginException usage(String message, String next) {
        return new PluginException(ExitCode.USAGE, "BadRequest", message, next);
    }

    /** Creates a failure for a name that does not exist. */
    public static PluginException notFound(String message, String next) {
        return new PluginException(ExitCode.USAGE, "NotFound", message, next);
    }

    /** Creates the failure for an interrupted thread. */
    public static PluginException interrupted() {
        return new PluginException(ExitCode.INTERRUPTED, "Interrupted", "interrupted", "kubectl rekindle status");
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }

    public ExitCode exitCode() {
        return exitCode;
    }

    public String reason() {
        return reason;
    }

    public String next() {
        return next;
    }
}
