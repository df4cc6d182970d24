package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/** A multipart upload that sends a few parts at a time in the background. The first failed part fails the upload. */
final class MultipartUploader {
    private static final int MAX_PARTS = 10_000;
    private static final int NOT_FOUND = 404;
    private static final int MAX_ABORTS = 4;
    private static final long ARRIVAL_SECONDS = 5;

    private final S3Calls calls;
    private final S3Requests requests;
    private final UploadAttempt attempt;
    private final PartSize size;
    private final String uploadId;
    private final ThreadFactory threads =
            Thread.ofVirtual().name("rekindle-s3-part-", 1).factory();

    private final Semaphore inFlight;
    private final ConcurrentLinkedQueue<PartBuffer> idle = new ConcurrentLinkedQueue<>();
    private final NavigableMap<Integer, CompletedPart> done = new ConcurrentSkipListMap<>();
    private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
    private final List<Thread> running = new ArrayList<>();
    private int sent;

    private MultipartUploader(
            S3Calls calls, S3Requests requests, UploadAttempt attempt, PartSize size, String uploadId) {
        this.calls = calls;
        this.requests = requests;
        this.attempt = attempt;
        this.size = size;
        this.uploadId = uploadId;
        this.inFlight = new Semaphore(size.inFlight());
    }

    static MultipartUploader start(S3Calls calls, S3Requests requests, UploadAttempt attempt, PartSize size)
            throws ObjectStoreException {
        Compatibility store = calls.compatibility();
        return calls.call(
                "begin",
                attempt.key(),
                client -> store.send(store.supported(requests), way -> {
                    String uploadId = TruncatedResponseException.require(
                            "UploadId",
                            client.createMultipartUpload(way.createMultipart(attempt))
                                    .uploadId());
                    return new MultipartUploader(calls, way, attempt, size, uploadId);
                }));
    }

    /** Returns the request settings that started the upload. Stores expect the same for its other requests. */
    S3Requests requests() {
        return requests;
    }

    String uploadId() {
        return uploadId;
    }

    /** Returns the uploaded parts in order. The list is complete after {@link #awaitAll}. */
    List<CompletedPart> done() {
        return List.copyOf(done.values());
    }

    /** Sends a part, blocking while too many are in flight. Takes ownership of the buffer and returns an empty one. */
    PartBuffer send(PartBuffer bytes) throws ObjectStoreException {
        if (sent == MAX_PARTS) {
            throw new ObjectStoreException(
                    Kind.UNSUPPORTED,
                    calls.locationOf(attempt.key()) + " is much larger than expected: S3 allows " + MAX_PARTS
                            + " parts, of " + size.bytes() + " bytes here; specify a larger expected size");
        }
        acquire(1);
        int number = ++sent;
        Thread thread = threads.newThread(() -> transfer(number, bytes));
        running.removeIf(each -> !each.isAlive());
        running.add(thread);
        thread.start();
        PartBuffer next = idle.poll();
        return next == null ? new PartBuffer(size.bytes()) : next;
    }

    /** Waits until every part that was sent has arrived. */
    void awaitAll() throws ObjectStoreException {
        acquire(size.inFlight());
        inFlight.release(size.inFlight());
        if (done.size() != sent) {
            throw new IllegalStateException(done.size() + " of " + sent + " parts were uploaded");
        }
    }

    /** Cancels running transfers and deletes all parts. Waits even when interrupted. */
    void abort() throws ObjectStoreException {
        awaitPartsInFlight();
        running.forEach(Thread::interrupt);
        boolean ended = running.stream().map(MultipartUploader::awaitEnd).reduce(true, Boolean::logicalAnd);
        try {
            // A part in flight may be stored after the first abort, so repeat until none is left.
            for (int i = 0; i < MAX_ABORTS; i++) {
                calls.sendUninterruptibly(client -> client.abortMultipartUpload(
                        request -> request.bucket(requests.options().bucket())
                                .key(requests.key(attempt.key()))
                                .uploadId(uploadId)));
                if (ended && isGone()) {
                    return;
                }
            }
            throw abortFailed(
                    Kind.UNAVAILABLE, "the store still lists the upload of " + calls.locationOf(attempt.key()));
        } catch (SdkException e) {
            if (!(e instanceof AwsServiceException service) || service.statusCode() != NOT_FOUND) {
                ObjectStoreException explained =
                        calls.errors().explain("abort the upload of", calls.locationOf(attempt.key()), e);
                throw abortFailed(explained.kind(), String.valueOf(explained.getMessage()));
            }
        }
    }

    /**
     * Waits for parts in flight, unless interrupted. A part that finishes after the abort can leave an upload that
     * cannot be deleted.
     */
    private void awaitPartsInFlight() {
        try {
            if (inFlight.tryAcquire(size.inFlight(), ARRIVAL_SECONDS, TimeUnit.SECONDS)) {
                inFlight.release(size.inFlight());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static ObjectStoreException abortFailed(Kind kind, String reason) {
        return new ObjectStoreException(
                kind,
                reason
                        + "; its parts are kept, and charged for, until a prune or a lifecycle rule of the bucket removes them");
    }

    /** Some stores return an empty list instead of an error for an aborted upload. */
    private boolean isGone() {
        try {
            return calls.sendUninterruptibly(client -> client.listParts(
                            request -> request.bucket(requests.options().bucket())
                                    .key(requests.key(attempt.key()))
                                    .uploadId(uploadId)
                                    .maxParts(1)))
                    .parts()
                    .isEmpty();
        } catch (AwsServiceException e) {
            // Assume that the abort worked if parts cannot be listed.
            return true;
        }
    }

    private void transfer(int number, PartBuffer bytes) {
        try {
            done.put(
                    number,
                    calls.sendOnCurrentThread(
                            client -> calls.compatibility().send(requests, way -> upload(client, way, number, bytes))));
        } catch (RuntimeException e) {
            failure.compareAndSet(null, e);
        } finally {
            bytes.clear();
            idle.add(bytes);
            inFlight.release();
        }
    }

    private CompletedPart upload(S3Client client, S3Requests way, int number, PartBuffer bytes) {
        String etag = TruncatedResponseException.requireEtag(client.uploadPart(
                        way.part(attempt.key(), uploadId, number, bytes), bytes.body("application/octet-stream"))
                .eTag());
        var part = CompletedPart.builder().partNumber(number).eTag(etag);
        if (way.strict()) {
            part.checksumCRC32C(S3Checksums.base64(bytes.crc32c()));
        }
        return part.build();
    }

    private void acquire(int permits) throws ObjectStoreException {
        try {
            inFlight.acquire(permits);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ObjectStoreException(
                    Kind.INTERRUPTED, "interrupted while writing " + calls.locationOf(attempt.key()), e);
        }
        Optional<RuntimeException> failed = Optional.ofNullable(failure.get());
        if (failed.isPresent()) {
            inFlight.release(permits);
            RuntimeException first = failed.get();
            if (first instanceof SdkException e) {
                throw calls.errors().explain("write", calls.locationOf(attempt.key()), e);
            }
            throw new IllegalStateException("a part of " + calls.locationOf(attempt.key()) + " failed", first);
        }
    }

    private static boolean awaitEnd(Thread thread) {
        boolean interrupted = Thread.interrupted();
        try {
            return thread.join(Duration.ofSeconds(30));
        } catch (InterruptedException e) {
            interrupted = true;
            return !thread.isAlive();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
