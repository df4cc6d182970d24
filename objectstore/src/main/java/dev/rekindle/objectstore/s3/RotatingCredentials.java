package dev.rekindle.objectstore.s3;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/**
 * Provides the current credentials and remembers them for redaction. Tracks whether the store ever accepted any, to
 * distinguish rotated keys from wrong ones.
 */
final class RotatingCredentials implements AwsCredentialsProvider, SdkAutoCloseable {
    /** Starts the message if no credentials are available. */
    static final String MISSING = "no credentials: ";

    private static final int FORBIDDEN = 403;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final AwsCredentialsProvider source;
    private final Duration rotation;
    private final AtomicReference<@Nullable AwsCredentials> last = new AtomicReference<>();
    private volatile boolean accepted;

    /** {@code rotation} is the timeout of {@link #awaitRotation}; zero if the source never changes. */
    RotatingCredentials(AwsCredentialsProvider source, Duration rotation) {
        this.source = source;
        this.rotation = rotation;
    }

    @Override
    public AwsCredentials resolveCredentials() {
        try {
            AwsCredentials credentials = source.resolveCredentials();
            last.set(credentials);
            return credentials;
        } catch (RuntimeException e) {
            if (RetryableErrors.isRetryable(e) && e instanceof SdkException) {
                throw e;
            }
            // Otherwise an STS error would look like a store error, and an invalid profile like a bug.
            throw SdkClientException.create(MISSING + e.getMessage());
        }
    }

    /** Returns the credentials of the latest request, if any. */
    Optional<AwsCredentials> last() {
        return Optional.ofNullable(last.get());
    }

    /** Records that the store accepted a request. */
    void accepted() {
        accepted = true;
    }

    /**
     * Returns whether new credentials are available. Waits for them if earlier ones were accepted, because the new file
     * may arrive after the old keys are revoked.
     */
    boolean awaitRotation(AwsCredentials refused) {
        long end = System.nanoTime() + (accepted ? rotation.toNanos() : 0);
        do {
            if (!resolveCredentials().equals(refused)) {
                return true;
            }
            if (System.nanoTime() - end >= 0) {
                return false;
            }
        } while (slept());
        return false;
    }

    /** Checks for new credentials without waiting, after a 403 that gives no reason (a HEAD has no body). */
    boolean hasRotated(AwsCredentials refused, AwsServiceException refusal) {
        return refusal.statusCode() == FORBIDDEN && !resolveCredentials().equals(refused);
    }

    private static boolean slept() {
        try {
            Thread.sleep(POLL_INTERVAL);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns the strings to redact. */
    List<String> secrets() {
        var secrets = new ArrayList<String>();
        last().ifPresent(credentials -> {
            secrets.add(credentials.accessKeyId());
            secrets.add(credentials.secretAccessKey());
            if (credentials instanceof AwsSessionCredentials session) {
                secrets.add(session.sessionToken());
            }
        });
        return secrets;
    }

    @Override
    public void close() {
        if (source instanceof SdkAutoCloseable closeable) {
            closeable.close();
        }
    }

    @Override
    public String toString() {
        return "Keys of " + source.getClass().getSimpleName();
    }
}
