package dev.rekindle.objectstore.s3;

import java.time.Duration;

/**
 * Timeouts and retry limits.
 *
 * @param connect includes the TLS handshake
 * @param idle the maximum time without data on an open connection
 * @param call the limit for one call with its retries, except for part transfers
 * @param part the limit for one part transfer with its retries
 * @param attempts the maximum per call, with exponential backoff and jitter
 * @param rotation how long to wait for new {@link S3Credentials.Files} when the store rejects previously valid keys
 */
public record S3Deadlines(
        Duration connect, Duration idle, Duration call, Duration part, int attempts, Duration rotation) {

    /** 10 s, 30 s, 2 min, 10 min, 8 attempts, 2 min (the kubelet takes up to 90 s to update a mounted Secret). */
    public static final S3Deadlines DEFAULTS = new S3Deadlines(
            Duration.ofSeconds(10),
            Duration.ofSeconds(30),
            Duration.ofMinutes(2),
            Duration.ofMinutes(10),
            8,
            Duration.ofMinutes(2));

    public S3Deadlines {
        if (!connect.isPositive()
                || !idle.isPositive()
                || !call.isPositive()
                || !part.isPositive()
                || attempts < 1
                || rotation.isNegative()) {
            throw new IllegalArgumentException("timeouts and attempts must be positive");
        }
    }
}
