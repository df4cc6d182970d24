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
final class Publication {
    private static final int PRECONDITION_FAILED = 412;
    private static final int CONFLICT = 409;
    private static final int NOT_IMPLEMENTED = 501;
    private static final int INSUFFICIENT_STORAGE = 507;

    /** The number of HEAD requests before a mismatch counts. */
    private static final int LOOKS = 3;

    private final S3Calls calls;
    private final S3Requests requests;
    private final Look look;
    private final Attempt attempt;
    private final long size;
    private final Checksum checksum;

    Publication(S3Calls calls, S3Requests requests, Look look, Attempt attempt, long size, long crc32c) {
        this.calls = calls;
        this.requests = requests;
        this.look = look;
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
        Optional<Seen> seen;
        try {
            seen = look.at(attempt.key());
        } catch (ObjectStoreException e) {
            throw unknown("the store confirmed the upload, but the following check failed", e);
        }
        return ours(seen.orElseThrow(() -> unknown("the store confirmed the upload, but the object is missing")));
    }

    private StoredObject afterFailure(SdkException failure) throws ObjectStoreException {
        ObjectStoreException explained = calls.errors().explain("publish", where(), failure);
        Optional<Seen> seen;
        try {
            seen = look.at(attempt.key());
        } catch (ObjectStoreException e) {
            explained.addSuppressed(e);
            throw refused(failure) ? explained : unknown("both the request and the following check failed", explained);
        }
        if (seen.isPresent()) {
            return ours(seen.get());
        }
        if (failure instanceof AwsServiceException service && service.statusCode() == PRECONDITION_FAILED) {
            throw taken(where());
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
            default -> status >= 400 && status < 500 && !Transience.isWorthRetrying(service);
        };
    }

    private StoredObject ours(Seen first) throws ObjectStoreException {
        Seen seen = surely(first);
        if (!isOurs(seen.attempt())) {
            // An empty object has no first byte to read and counts as foreign.
            throw seen.object().size() > 0 && isOurs(certainAttempt())
                    ? unknown("the object exists, but the store's responses are truncated")
                    : taken(where());
        }
        StoredObject object = seen.object();
        if (object.size() != size) {
            throw withdraw(seen, Kind.UNAVAILABLE, "it has " + object.size() + " bytes, expected " + size);
        }
        Optional<Checksum> told = object.checksum().filter(sum -> sum.algorithm() == Checksum.Algorithm.CRC32C);
        if (told.isPresent() && !told.get().equals(checksum)) {
            throw withdraw(seen, Kind.UNAVAILABLE, "it has the checksum " + told.get() + ", expected " + checksum);
        }
        if (told.isEmpty() && requests.options().writing().checksums() == S3Writing.Checksums.STRICT) {
            throw withdraw(
                    seen,
                    Kind.UNSUPPORTED,
                    "the store keeps no checksum of it, so corruption would go undetected; choose compatible checksums and"
                            + " read back");
        }
        if (told.isEmpty()) {
            calls.compatibility().markChecksumsIgnored();
        }
        return new StoredObject(
                object.key(), object.version(), size, Optional.of(checksum), attempt.metadata(), object.lastModified());
    }

    /** Repeats the HEAD on a mismatch, because truncated headers look like a complete response with fewer fields. */
    private Seen surely(Seen first) throws ObjectStoreException {
        Seen seen = first;
        for (int i = 1; i < LOOKS && !fits(seen); i++) {
            seen = asked(() -> look.at(attempt.key()))
                    .orElseThrow(() -> unknown("the object existed and then disappeared"));
        }
        return seen;
    }

    private boolean fits(Seen seen) {
        StoredObject object = seen.object();
        return isOurs(seen.attempt())
                && object.size() == size
                && (!calls.compatibility().known(requests).strict()
                        || object.checksum().equals(Optional.of(checksum)));
    }

    private boolean isOurs(Optional<String> id) {
        return id.equals(Optional.of(attempt.id()));
    }

    /** Reads the attempt ID with a request that detects truncation. */
    private Optional<String> certainAttempt() throws ObjectStoreException {
        return asked(() -> look.attempt(attempt.key()));
    }

    private <T> T asked(Question<T> question) throws ObjectStoreException {
        try {
            return question.ask();
        } catch (ObjectStoreException e) {
            throw unknown("an object exists, but its upload ID cannot be read", e);
        }
    }

    private interface Question<T> {
        T ask() throws ObjectStoreException;
    }

    static ObjectStoreException taken(String where) {
        return new ObjectStoreException(
                Kind.ALREADY_EXISTS, where + " already exists and is never replaced; choose another name");
    }

    /** Deletes this attempt's version, which does not match the written data. */
    private ObjectStoreException withdraw(Seen seen, Kind kind, String reason) {
        try {
            new Deletion(calls, requests).of(attempt.key(), seen);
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
        return calls.where(attempt.key());
    }
}
