package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.Checksum;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.StoredObject;
import java.util.Optional;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Publishes an object and verifies the outcome. The response alone is unreliable: a 200 may contain an error, a retry
 * may fail after a success, and a lost response usually hides a success. So a HEAD always follows and compares the
 * attempt ID.
 */
final class S3Publisher {
    private static final int PRECONDITION_FAILED = 412;
    private static final int CONFLICT = 409;
    private static final int NOT_IMPLEMENTED = 501;
    private static final int INSUFFICIENT_STORAGE = 507;

    /** The number of HEAD requests before a mismatch counts. */
    private static final int MAX_HEADS = 3;

    private final S3Calls calls;
    private final S3Requests requests;
    private final HeadRequests heads;
    private final UploadAttempt attempt;
    private final long size;
    private final Checksum checksum;

    S3Publisher(S3Calls calls, S3Requests requests, HeadRequests heads, UploadAttempt attempt, long size, long crc32c) {
        this.calls = calls;
        this.requests = requests;
        this.heads = heads;
        this.attempt = attempt;
        this.size = size;
        this.checksum = Checksum.crc32c(crc32c);
    }

    /** Sends the request that makes the object visible. */
    StoredObject publish(S3Calls.Request<?> request) throws ObjectStoreException {
        try {
            Object _ = calls.send(request);
        } catch (SdkException e) {
            return afterFailure(e);
        } catch (ObjectStoreException e) {
            throw unknown("the thread was interrupted while the store published it", e);
        }
        return afterSuccess();
    }

    private StoredObject afterSuccess() throws ObjectStoreException {
        Optional<HeadResult> seen;
        try {
            seen = heads.find(attempt.key());
        } catch (ObjectStoreException e) {
            throw unknown("the store confirmed the upload, but the following check failed", e);
        }
        return verifyOwnObject(
                seen.orElseThrow(() -> unknown("the store confirmed the upload, but the object is missing")));
    }

    private StoredObject afterFailure(SdkException failure) throws ObjectStoreException {
        ObjectStoreException explained = calls.errors().explain("publish", where(), failure);
        Optional<HeadResult> seen;
        try {
            seen = heads.find(attempt.key());
        } catch (ObjectStoreException e) {
            explained.addSuppressed(e);
            throw refused(failure) ? explained : unknown("both the request and the following check failed", explained);
        }
        if (seen.isPresent()) {
            return verifyOwnObject(seen.get());
        }
        if (failure instanceof AwsServiceException service && service.statusCode() == PRECONDITION_FAILED) {
            throw alreadyExists(where());
        }
        throw refused(failure)
                ? explained
                : unknown("the request failed, and the object does not exist yet", explained);
    }

    /** Returns whether the store definitely rejected the request, so that it cannot take effect later. */
    private static boolean refused(SdkException failure) {
        if (!(failure instanceof AwsServiceException service)) {
            return false;
        }
        int status = service.statusCode();
        return switch (status) {
            case CONFLICT, NOT_IMPLEMENTED, INSUFFICIENT_STORAGE -> true;
            default -> status >= 400 && status < 500 && !RetryableErrors.isRetryable(service);
        };
    }

    private StoredObject verifyOwnObject(HeadResult first) throws ObjectStoreException {
        HeadResult seen = recheckOnMismatch(first);
        if (!isOurs(seen.attempt())) {
            // An empty object has no first byte to read and counts as foreign.
            throw seen.object().size() > 0 && isOurs(readAttemptId())
                    ? unknown("the object exists, but the store's responses are truncated")
                    : alreadyExists(where());
        }
        StoredObject object = seen.object();
        if (object.size() != size) {
            throw deleteMismatched(seen, Kind.UNAVAILABLE, "it has " + object.size() + " bytes, expected " + size);
        }
        Optional<Checksum> reported = object.checksum().filter(sum -> sum.algorithm() == Checksum.Algorithm.CRC32C);
        if (reported.isPresent() && !reported.get().equals(checksum)) {
            throw deleteMismatched(
                    seen, Kind.UNAVAILABLE, "it has the checksum " + reported.get() + ", expected " + checksum);
        }
        if (reported.isEmpty() && requests.options().writing().checksums() == S3Writing.Checksums.STRICT) {
            throw deleteMismatched(
                    seen,
                    Kind.UNSUPPORTED,
                    "the store keeps no checksum of it, so corruption would go undetected; choose compatible checksums and"
                            + " read back");
        }
        if (reported.isEmpty()) {
            calls.compatibility().markChecksumsIgnored();
        }
        return new StoredObject(
                object.key(), object.version(), size, Optional.of(checksum), attempt.metadata(), object.lastModified());
    }

    /** Repeats the HEAD on a mismatch, because truncated headers look like a complete response with fewer fields. */
    private HeadResult recheckOnMismatch(HeadResult first) throws ObjectStoreException {
        HeadResult seen = first;
        for (int i = 1; i < MAX_HEADS && !matchesUpload(seen); i++) {
            seen = orOutcomeUnknown(() -> heads.find(attempt.key()))
                    .orElseThrow(() -> unknown("the object existed and then disappeared"));
        }
        return seen;
    }

    private boolean matchesUpload(HeadResult seen) {
        StoredObject object = seen.object();
        return isOurs(seen.attempt())
                && object.size() == size
                && (!calls.compatibility().supported(requests).strict()
                        || object.checksum().equals(Optional.of(checksum)));
    }

    private boolean isOurs(Optional<String> id) {
        return id.equals(Optional.of(attempt.id()));
    }

    /** Reads the attempt ID with a request that detects truncation. */
    private Optional<String> readAttemptId() throws ObjectStoreException {
        return orOutcomeUnknown(() -> heads.attempt(attempt.key()));
    }

    private <T> T orOutcomeUnknown(StoreLookup<T> question) throws ObjectStoreException {
        try {
            return question.ask();
        } catch (ObjectStoreException e) {
            throw unknown("an object exists, but its upload ID cannot be read", e);
        }
    }

    private interface StoreLookup<T> {
        T ask() throws ObjectStoreException;
    }

    static ObjectStoreException alreadyExists(String where) {
        return new ObjectStoreException(
                Kind.ALREADY_EXISTS, where + " already exists and is never replaced; choose another name");
    }

    /** Deletes this attempt's version, which does not match the written data. */
    private ObjectStoreException deleteMismatched(HeadResult seen, Kind kind, String reason) {
        try {
            new VersionDeleter(calls, requests).deleteVersion(attempt.key(), seen);
            return new ObjectStoreException(kind, where() + " was deleted after the upload: " + reason);
        } catch (ObjectStoreException e) {
            return unknown(reason + ", and it could not be deleted", e);
        }
    }

    private ObjectStoreException unknown(String reason) {
        return new ObjectStoreException(Kind.OUTCOME_UNKNOWN, unknownText(reason));
    }

    private ObjectStoreException unknown(String reason, ObjectStoreException cause) {
        return new ObjectStoreException(
                Kind.OUTCOME_UNKNOWN, unknownText(reason) + " (" + cause.getMessage() + ")", cause);
    }

    private String unknownText(String reason) {
        return "it is not known whether " + where() + " was published: " + reason
                + "; check the object before trying again";
    }

    private String where() {
        return calls.locationOf(attempt.key());
    }
}
