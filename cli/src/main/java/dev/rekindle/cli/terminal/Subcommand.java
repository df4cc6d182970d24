package dev.rekindle.cli.terminal;

/** A runnable command. picocli injects its options, then it runs once. */
public interface Subcommand {
    /**
     * Runs the command and prints its result.
     *
     * @throws Exception on failure; the caller turns it into an error message and exit code
     */
    void run(Console console) throws Exception;

    /** Returns how this command reacts to Ctrl-C. */
    default InterruptBehavior interruptBehavior() {
        return InterruptBehavior.EXIT_IMMEDIATELY;
    }

    /**
     * Saves what a signal must not lose. It runs on another thread, because the worker may hang. Returns false if
     * something was lost, which it has reported.
     */
    default boolean flushOnSignal() {
        return true;
    }

    /** The reaction to Ctrl-C. */
    enum InterruptBehavior {
        /** Exit immediately. For read-only commands. */
        EXIT_IMMEDIATELY,
        /** Interrupt the worker thread and give it time to clean up. */
        CLEAN_UP
    }
}
