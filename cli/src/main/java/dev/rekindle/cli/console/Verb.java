package dev.rekindle.cli.console;

/** A runnable command. picocli injects its options, then it runs once. */
public interface Verb {
    /**
     * Runs the command and prints its result.
     *
     * @throws Exception on failure; the caller turns it into an error message and exit code
     */
    void run(Console console) throws Exception;

    /** Returns how this command reacts to Ctrl-C. */
    default WhenInterrupted whenInterrupted() {
        return WhenInterrupted.STOP_AT_ONCE;
    }

    /** The reaction to Ctrl-C. */
    enum WhenInterrupted {
        /** Exit immediately. For read-only commands. */
        STOP_AT_ONCE,
        /** Interrupt the worker thread and give it time to clean up. */
        TIDY_UP
    }
}
