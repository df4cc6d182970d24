package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import java.io.UncheckedIOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;

/** Sends each request on its own virtual thread, because only virtual threads can be interrupted in socket I/O. */
final class S3Calls {
    /** The maximum attempts if data is corrupted in transit. */
    private static final int MAX_CORRUPTED_ATTEMPTS = 3;

    /** The maximum attempts if the response is truncated. */
    private static final int MAX_TRUNCATED_ATTEMPTS = 3;

    private final S3Client client;
    private final RotatingCredentials keys;
    private final S3Errors errors;
    private final String location;
    private final Compatibility compatibility = new Compatibility();
    private final ThreadFactory threads =
            Thread.ofVirtual().name("rekindle-s3-call-", 0).factory();

    S3Calls(S3Client client, RotatingCredentials keys, S3Errors errors, String location) {
        this.client = client;
        this.keys = keys;
        this.errors = errors;
        this.location = location;
    }

    /** One SDK call. */
    interface Request<T> {
        T send(S3Client client);
    }

    /** Sends a request and translates a failure to {@code cannot <action> <key>: ...}. */
    <T> T call(String action, ObjectKey key, Request<T> request) throws ObjectStoreException {
        return call(action, locationOf(key), request);
    }

    /** Sends a request that is not about a single key. */
    <T> T call(String action, String locationOf, Request<T> request) throws ObjectStoreException {
        try {
            return send(request);
        } catch (SdkException e) {
            throw errors.explain(action, locationOf, e);
        }
    }

    /**
     * Sends a request without translating SDK exceptions.
     *
     * @throws ObjectStoreException {@code INTERRUPTED} only; the request may or may not have arrived
     */
    <T> T send(Request<T> request) throws ObjectStoreException {
        FutureTask<T> task = start(request);
        try {
            return result(task);
        } catch (InterruptedException e) {
            task.cancel(true);
            Thread.currentThread().interrupt();
            throw new ObjectStoreException(Kind.INTERRUPTED, "interrupted while waiting for " + location, e);
        }
    }

    /** Sends a cleanup request and ignores interrupts. The SDK's timeouts still apply. */
    <T> T sendUninterruptibly(Request<T> request) {
        FutureTask<T> task = start(request);
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return result(task);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Sends on the calling thread, which should be a virtual one. */
    <T> T sendOnCurrentThread(Request<T> request) {
        for (int damaged = 0, broken = 0; ; ) {
            AwsCredentials used = keys.resolveCredentials();
            try {
                T answer = request.send(client);
                keys.accepted();
                return answer;
            } catch (AwsServiceException e) {
                boolean again = S3Errors.isChecksumMismatch(e)
                        ? ++damaged < MAX_CORRUPTED_ATTEMPTS
                        : S3Errors.isCredentialError(e) ? keys.awaitRotation(used) : keys.hasRotated(used, e);
                if (!again) {
                    throw e;
                }
            } catch (SdkClientException e) {
                if (!TruncatedResponseException.isCauseOf(e) || ++broken == MAX_TRUNCATED_ATTEMPTS) {
                    throw e;
                }
            } catch (UncheckedIOException e) {
                // The SDK neither retries nor wraps the error for a truncated body.
                if (++broken == MAX_TRUNCATED_ATTEMPTS) {
                    throw SdkClientException.create("the store's response was truncated", e.getCause());
                }
            }
        }
    }

    /** Returns {@code s3://bucket/prefix/key}, for messages. */
    String locationOf(ObjectKey key) {
        return location + key;
    }

    String location() {
        return location;
    }

    Compatibility compatibility() {
        return compatibility;
    }

    S3Errors errors() {
        return errors;
    }

    private <T> FutureTask<T> start(Request<T> request) {
        var task = new FutureTask<T>(() -> sendOnCurrentThread(request));
        threads.newThread(task).start();
        return task;
    }

    private static <T> T result(FutureTask<T> task) throws InterruptedException {
        try {
            return task.get();
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case SdkException failure -> throw failure;
                case RuntimeException bug -> throw bug;
                case Error error -> throw error;
                case null, default -> throw new IllegalStateException(e);
            }
        }
    }
}
