package dev.rekindle.objectstore.s3;

import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The SDK loggers that print session tokens, signatures and SSE-C keys. An {@link S3Store} disables them in {@code
 * java.util.logging}. A program with another logging backend must disable them at every log level. Other SDK loggers
 * print no secrets.
 */
public final class RequestLoggers {
    /** The logger names; child loggers are included. */
    public static final List<String> NAMES = List.of(
            "org.apache.hc.client5.http.headers",
            "org.apache.hc.client5.http.wire",
            "software.amazon.awssdk.auth",
            // Retries log the error text of the store, which may quote the request.
            "software.amazon.awssdk.request",
            "software.amazon.awssdk.retries",
            "software.amazon.awssdk.http.auth");

    /** An unreferenced logger would lose its level. */
    private static final List<Logger> LOGGERS =
            NAMES.stream().map(Logger::getLogger).toList();

    private RequestLoggers() {}

    static void silence() {
        LOGGERS.forEach(logger -> logger.setLevel(Level.OFF));
    }
}
