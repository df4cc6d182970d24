package dev.rekindle.engine.crash;

/** The result of rerunning the same command. */
enum Recovery {
    /** Exit code 0, and the data is restored. */
    DONE,
    /** A non-zero exit code. The restore is stuck unless the data was already complete. */
    REFUSED,
    /** Exit code 0, but the data is not restored. */
    FALSE_SUCCESS
}
