package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.StoredObject;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/**
 * The result of a HEAD request.
 *
 * @param attempt the ID of the upload attempt; empty if another tool created the object
 * @param lockedUntil the end of the retention period
 */
record HeadResult(StoredObject object, S3Version version, Optional<String> attempt, Optional<Instant> lockedUntil) {

    static HeadResult of(ObjectKey key, HeadObjectResponse head) {
        S3Version version = S3Version.of(head.versionId(), head.eTag());
        if (head.contentLength() == null || head.lastModified() == null) {
            throw new TruncatedResponseException("Content-Length or no Last-Modified");
        }
        Map<String, String> values = head.metadata();
        var object = new StoredObject(
                key,
                version.toVersion(),
                head.contentLength(),
                S3Checksums.of(head),
                metadata(head.contentType(), values),
                head.lastModified());
        return new HeadResult(
                object,
                version,
                Optional.ofNullable(values.get(UploadAttempt.NAME)),
                Optional.ofNullable(head.objectLockRetainUntilDate()));
    }

    /** Skips entries of other tools that {@link Metadata} rejects. */
    private static Metadata metadata(@Nullable String contentType, Map<String, String> all) {
        var kept = new TreeMap<String, String>();
        Metadata metadata = new Metadata(accepted(contentType), kept);
        for (Map.Entry<String, String> each : all.entrySet()) {
            if (!each.getKey().equals(UploadAttempt.NAME)) {
                kept.put(each.getKey(), each.getValue());
                try {
                    metadata = new Metadata(metadata.contentType(), kept);
                } catch (IllegalArgumentException e) {
                    kept.remove(each.getKey());
                }
            }
        }
        return metadata;
    }

    private static String accepted(@Nullable String contentType) {
        try {
            return new Metadata(contentType == null ? "" : contentType, Map.of()).contentType();
        } catch (IllegalArgumentException e) {
            return Metadata.NONE.contentType();
        }
    }
}
