package dev.rekindle.cli;

/** Keeps the logs of gRPC, Netty and the store SDKs off stderr. Commands report relevant failures themselves. */
final class LibraryLogs {
    private static final String FILE = "java.util.logging.config.file";
    private static final String CLASS = "java.util.logging.config.class";

    private LibraryLogs() {}

    /**
     * Disables library logging unless the user has configured it. An empty configuration file is read lazily, so
     * commands that log nothing do not load the logging classes.
     */
    static void silence() {
        if (System.getProperty(FILE) == null && System.getProperty(CLASS) == null) {
            System.setProperty(FILE, "/dev/null");
        }
    }
}
