package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.Checksum;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.StoreProbe.Check;
import dev.rekindle.objectstore.StoreProbe.Finding;
import dev.rekindle.objectstore.StoreProbe.Verdict;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.s3.S3Writing.Checksums;
import dev.rekindle.objectstore.s3.S3Writing.CreateOnly;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/** Sends writes that a store must reject, regardless of the configured options. */
final class ConditionalWriteProbe {
    /** The number of extra versions of the probe object if the store rejects nothing. */
    static final int OVERWRITES = 2;

    private final S3Calls calls;
    private final S3Options options;
    private final S3Requests compatible;
    private final S3Requests strict;
    private final HeadRequests heads;
    private final Clock clock;
    private final byte[] canary;

    ConditionalWriteProbe(S3Calls calls, S3Requests requests, HeadRequests heads, Clock clock, byte[] canary) {
        this.calls = calls;
        this.options = requests.options();
        S3Writing conditional = options.writing().withoutRetention().withCreateOnly(CreateOnly.NATIVE);
        this.compatible = new S3Requests(options.withWriting(conditional.withChecksums(Checksums.COMPATIBLE)));
        this.strict = new S3Requests(options.withWriting(conditional.withChecksums(Checksums.STRICT)));
        this.heads = heads;
        this.clock = clock;
        this.canary = canary;
    }

    /** Tries to overwrite an object with a PUT and with a multipart upload. */
    List<Finding> createOnly(StoredObject taken) throws ObjectStoreException {
        return List.of(
                expectRejection(Check.CREATE_ONLY, taken, () -> putOver(taken.key())),
                expectRejection(Check.CREATE_ONLY_PARTS, taken, () -> completeOver(taken.key())));
    }

    /** Sends a wrong checksum, and reads the checksum of a multipart object. */
    Finding checksums(ObjectKey free) throws ObjectStoreException {
        Optional<String> gap =
                wrongSumAccepted(free) ? Optional.of("a wrong checksum is accepted") : checkMultipartChecksum(free);
        if (gap.isEmpty()) {
            return new Finding(
                    Check.CHECKSUM,
                    Verdict.GOOD,
                    "a wrong checksum is rejected, and the whole-object checksum is stored");
        }
        boolean needed = options.writing().checksums() == Checksums.STRICT;
        return new Finding(
                Check.CHECKSUM,
                needed ? Verdict.BAD : Verdict.WARNING,
                gap.get()
                        + (needed
                                ? "; choose compatible checksums (checksums=compatible)"
                                : "; objects are read back instead"));
    }

    /** A request that the store should reject. */
    private interface OverwriteRequest {
        void commit() throws ObjectStoreException;
    }

    private Finding expectRejection(Check check, StoredObject taken, OverwriteRequest offence)
            throws ObjectStoreException {
        String reason;
        try {
            offence.commit();
            reason = "the store ignores If-None-Match and overwrites existing objects";
        } catch (AwsServiceException e) {
            boolean stands = heads.find(taken.key()).stream()
                    .anyMatch(seen -> seen.object().version().equals(taken.version()));
            if (stands && (e.statusCode() == 412 || e.statusCode() == 409)) {
                return new Finding(check, Verdict.GOOD, "a write to an existing key is rejected");
            }
            reason = String.valueOf(calls.errors()
                    .explain("test overwriting", calls.locationOf(taken.key()), e)
                    .getMessage());
        } catch (SdkException e) {
            reason = String.valueOf(calls.errors()
                    .explain("test overwriting", calls.locationOf(taken.key()), e)
                    .getMessage());
        }
        boolean guarded = options.writing().createOnly() != CreateOnly.NATIVE;
        return new Finding(
                check,
                guarded ? Verdict.WARNING : Verdict.BAD,
                reason
                        + (guarded
                                ? "; rekindle checks for the object before writing instead"
                                : "; choose the head guard (create-only=head-guard)"));
    }

    private void putOver(ObjectKey key) throws ObjectStoreException {
        PartBuffer bytes = bytes();
        Object _ = calls.send(client ->
                client.putObject(compatible.put(attempt(key), bytes), bytes.body("application/octet-stream")));
    }

    private void completeOver(ObjectKey key) throws ObjectStoreException {
        MultipartUploader parts = MultipartUploader.start(calls, compatible, attempt(key), PartSize.of(0));
        try {
            PartBuffer _ = parts.send(bytes());
            parts.awaitAll();
            Object _ = calls.send(client -> client.completeMultipartUpload(
                    compatible.complete(key, parts.uploadId(), parts.done(), canary.length, crc())));
        } finally {
            parts.abort();
        }
    }

    private boolean wrongSumAccepted(ObjectKey key) throws ObjectStoreException {
        PartBuffer bytes = bytes();
        UploadAttempt attempt = attempt(key);
        try {
            Object _ = calls.send(client -> client.putObject(
                    strict.put(attempt, bytes).toBuilder()
                            .checksumCRC32C(S3Checksums.base64(~crc()))
                            .build(),
                    bytes.body("application/octet-stream")));
        } catch (SdkException e) {
            return false;
        }
        remove(key);
        return true;
    }

    /** Returns the problem with the checksum of a multipart object, if any. */
    private Optional<String> checkMultipartChecksum(ObjectKey key) throws ObjectStoreException {
        UploadAttempt attempt = attempt(key);
        try {
            MultipartUploader parts = MultipartUploader.start(calls, strict, attempt, PartSize.of(0));
            try {
                PartBuffer _ = parts.send(bytes());
                parts.awaitAll();
                var publication =
                        new S3Publisher(calls, strict, new HeadRequests(calls, strict), attempt, canary.length, crc());
                StoredObject stored = publication.publish(client -> client.completeMultipartUpload(
                        strict.complete(key, parts.uploadId(), parts.done(), canary.length, crc())));
                remove(stored.key());
                return stored.checksum().equals(Optional.of(Checksum.crc32c(crc())))
                        ? Optional.empty()
                        : Optional.of("the whole-object checksum is not stored");
            } finally {
                parts.abort();
            }
        } catch (ObjectStoreException e) {
            if (e.kind() == Kind.INTERRUPTED) {
                throw e;
            }
            return Optional.of("multipart uploads do not support a whole-object checksum (" + e.getMessage() + ")");
        }
    }

    /** Deletes if permitted. The bucket may lock all new objects, and deletion has its own check. */
    private void remove(ObjectKey key) throws ObjectStoreException {
        Optional<HeadResult> seen = heads.find(key);
        try {
            if (seen.isPresent()) {
                new VersionDeleter(calls, strict).deleteVersion(key, seen.get());
            }
        } catch (ObjectStoreException e) {
            if (e.kind() != Kind.DENIED) {
                throw e;
            }
        }
    }

    private UploadAttempt attempt(ObjectKey key) {
        return UploadAttempt.at(key, Metadata.NONE, clock.instant());
    }

    private PartBuffer bytes() {
        var buffer = new PartBuffer(canary.length);
        buffer.fill(ByteBuffer.wrap(canary));
        return buffer;
    }

    private long crc() {
        var crc = new CRC32C();
        crc.update(canary);
        return crc.getValue();
    }
}
