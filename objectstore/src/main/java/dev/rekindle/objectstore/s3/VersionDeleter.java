package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import java.time.Instant;
import java.util.Optional;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.DeleteObjectResponse;

/**
 * Deletes exactly the version that a HEAD returned, without creating a delete marker. Ignores interrupts so that the
 * outcome is known.
 */
final class VersionDeleter {
    private static final int NOT_IMPLEMENTED = 501;
    private static final int NOT_FOUND = 404;

    /** The version ID of an object that was created before versioning was enabled. */
    private static final String NULL_VERSION = "null";

    private final S3Calls calls;
    private final S3Requests requests;

    VersionDeleter(S3Calls calls, S3Requests requests) {
        this.calls = calls;
        this.requests = requests;
    }

    /** Sends no request that a lock must deny, since each would be an alarm in the bucket's audit log. */
    void deleteUnlessLocked(ObjectKey key, HeadResult seen, Instant now) throws ObjectStoreException {
        if (seen.lockedUntil().filter(now::isBefore).isPresent()) {
            throw locked(key, seen.lockedUntil().get(), "");
        }
        deleteVersion(key, seen);
    }

    private ObjectStoreException locked(ObjectKey key, Instant until, String answer) {
        return new ObjectStoreException(
                Kind.DENIED,
                calls.locationOf(key) + " is locked against deletion until " + until + answer
                        + "; it can be deleted after that");
    }

    void deleteVersion(ObjectKey key, HeadResult seen) throws ObjectStoreException {
        try {
            delete(key, seen.version());
        } catch (AwsServiceException e) {
            if (e.statusCode() == NOT_FOUND) {
                throw new ObjectStoreException(
                        Kind.NOT_FOUND,
                        "no object at " + calls.locationOf(key) + "; another client deleted it in the meantime");
            }
            ObjectStoreException explained = calls.errors().explain("delete", calls.locationOf(key), e);
            throw seen.lockedUntil()
                    .map(until -> locked(key, until, " (" + S3Errors.code(e) + ", status " + e.statusCode() + ")"))
                    .orElse(explained);
        } catch (SdkException e) {
            throw calls.errors().explain("delete", calls.locationOf(key), e);
        }
    }

    private void delete(ObjectKey key, S3Version version) throws ObjectStoreException {
        S3Version exact = version;
        if (version.versionId().isEmpty() && keepsVersions()) {
            exact = new S3Version(Optional.of(NULL_VERSION), version.etag());
        }
        if (exact.versionId().isPresent()) {
            send(key, exact);
            return;
        }
        if (Boolean.TRUE.equals(sendIfMatched(key, exact).deleteMarker())) {
            throw new ObjectStoreException(
                    Kind.UNSUPPORTED,
                    "the store hid " + calls.locationOf(key)
                            + " behind a delete marker instead of deleting it; its bucket keeps"
                            + " versions but does not report their IDs");
        }
    }

    /**
     * Falls back to a plain delete if the store has no conditional deletes. Only the preceding HEAD then checks the
     * version.
     */
    private DeleteObjectResponse sendIfMatched(ObjectKey key, S3Version version) {
        try {
            return send(key, version);
        } catch (AwsServiceException e) {
            if (e.statusCode() != NOT_IMPLEMENTED) {
                throw e;
            }
            return calls.sendUninterruptibly(client -> client.deleteObject(
                    requests.delete(key, version).toBuilder().ifMatch(null).build()));
        }
    }

    private DeleteObjectResponse send(ObjectKey key, S3Version version) {
        return calls.sendUninterruptibly(client -> client.deleteObject(requests.delete(key, version)));
    }

    /** Returns whether the bucket is versioned; false if the setting cannot be read. */
    private boolean keepsVersions() {
        try {
            BucketVersioningStatus status = calls.sendUninterruptibly(client -> client.getBucketVersioning(
                            request -> request.bucket(requests.options().bucket())))
                    .status();
            return status == BucketVersioningStatus.ENABLED || status == BucketVersioningStatus.SUSPENDED;
        } catch (AwsServiceException e) {
            return false;
        }
    }
}
