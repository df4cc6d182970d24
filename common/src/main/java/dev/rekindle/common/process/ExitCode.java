package dev.rekindle.common.process;

/** The exit codes of all Rekindle programs. They indicate whether a retry can help. */
public enum ExitCode {
    /** Done, or there was nothing to do. */
    DONE(0),
    /** The network, disk or permissions failed. A retry may succeed without a decision by the user. */
    ENVIRONMENT(10),
    /** The snapshot is invalid or not the expected one. A retry never helps. */
    SNAPSHOT(20),
    /** The target must not be changed in its current state. The user has to decide. */
    TARGET(30),
    /** The request is invalid. */
    USAGE(40),
    /** The user pressed Ctrl-C. */
    INTERRUPTED(130);

    private final int status;

    ExitCode(int status) {
        this.status = status;
    }

    /** Returns the process exit status. */
    public int status() {
        return status;
    }
}
