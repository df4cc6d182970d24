package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.ObjectVersion;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/** Sends HEAD requests and diagnoses their errors, which have no body. */
final class HeadRequests {
    private static final int NOT_FOUND = 404;

    private final S3Calls calls;
    private final S3Requests requests;
    private final AtomicBoolean bucketSeen = new AtomicBoolean();

    HeadRequests(S3Calls calls, S3Requests requests) {
        this.calls = calls;
        this.requests = requests;
    }

    /** Returns the latest version, or empty if the object does not exist. */
    Optional<HeadResult> find(ObjectKey key) throws ObjectStoreException {
        return find(key, Optional.empty());
    }

    /** Returns the given version, or the latest. */
    Optional<HeadResult> find(ObjectKey key, Optional<String> versionId) throws ObjectStoreException {
        try {
            return head(key, versionId);
        } catch (AwsServiceException e) {
            if (!S3Errors.code(e).isEmpty()) {
                throw calls.errors().explain("inspect", calls.locationOf(key), e);
            }
            diagnoseByListing(key);
            return retryHead(key, versionId);
        } catch (SdkException e) {
            throw calls.errors().explain("inspect", calls.locationOf(key), e);
        }
    }

    /**
     * Returns the attempt ID of the latest version, or empty if another tool created it. Reads the first byte, so that
     * a truncated response fails instead of looking like an object without an ID.
     */
    Optional<String> attempt(ObjectKey key) throws ObjectStoreException {
        return calls.call("inspect", key, client -> {
            ResponseBytes<GetObjectResponse> first = client.getObjectAsBytes(requests.firstByte(key));
            if (first.asByteArrayUnsafe().length != 1) {
                throw new TruncatedResponseException("body");
            }
            return Optional.ofNullable(first.response().metadata().get(UploadAttempt.NAME));
        });
    }

    /** Returns the given version, which must be the latest. */
    HeadResult require(ObjectKey key, ObjectVersion version) throws ObjectStoreException {
        HeadResult seen = find(key)
                .orElseThrow(() -> new ObjectStoreException(
                        Kind.NOT_FOUND, "no object at " + calls.locationOf(key) + "; it was deleted or never written"));
        if (!seen.version().matches(S3Version.parse(version))) {
            throw new ObjectStoreException(
                    Kind.CHANGED,
                    calls.locationOf(key) + " changed: expected version " + version + ", found "
                            + seen.object().version() + "; another client wrote this object");
        }
        return seen;
    }

    private Optional<HeadResult> head(ObjectKey key, Optional<String> versionId) throws ObjectStoreException {
        try {
            Compatibility store = calls.compatibility();
            HeadResult seen = calls.send(client -> store.send(
                    store.supported(requests), way -> HeadResult.of(key, client.headObject(way.head(key, versionId)))));
            bucketSeen.set(true);
            return Optional.of(seen);
        } catch (AwsServiceException e) {
            if (e.statusCode() != NOT_FOUND) {
                throw e;
            }
            if (bucketSeen.compareAndSet(false, true)) {
                requireBucket();
            }
            return Optional.empty();
        }
    }

    /** Checks once that the bucket exists. HEAD returns the same 404 for a missing bucket and a missing key. */
    private void requireBucket() throws ObjectStoreException {
        try {
            calls.send(client -> client.headBucket(
                    request -> request.bucket(requests.options().bucket())));
        } catch (AwsServiceException e) {
            if (e.statusCode() == NOT_FOUND) {
                bucketSeen.set(false);
                throw calls.errors().missingBucket();
            }
        } catch (SdkException e) {
            bucketSeen.set(false);
        }
    }

    /** Sends a list request, whose error body explains problems with credentials, clock or region. */
    private void diagnoseByListing(ObjectKey key) throws ObjectStoreException {
        calls.call(
                "inspect",
                key,
                client -> client.listObjectsV2(
                        request -> request.bucket(requests.options().bucket())
                                .prefix(requests.key(key))
                                .maxKeys(1)));
    }

    private Optional<HeadResult> retryHead(ObjectKey key, Optional<String> versionId) throws ObjectStoreException {
        try {
            return head(key, versionId);
        } catch (SdkException e) {
            throw calls.errors().explain("inspect", calls.locationOf(key), e);
        }
    }
}
