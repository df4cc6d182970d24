package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.s3.S3Writing.Checksums;
import dev.rekindle.objectstore.s3.S3Writing.CreateOnly;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.ChecksumMode;
import software.amazon.awssdk.services.s3.model.ChecksumType;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.DeleteObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.HeadObjectRequest;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;

/** Builds SDK requests from the options, without side effects. */
final class S3Requests {
    private static final String EVERY_VERSION = "*";

    private final S3Options options;
    private final SseParameters sse;

    S3Requests(S3Options options) {
        this.options = options;
        this.sse = SseParameters.of(options.writing().encryption());
    }

    S3Options options() {
        return options;
    }

    boolean strict() {
        return options.writing().checksums() != Checksums.COMPATIBLE;
    }

    /** Returns a copy without S3's additional checksums, unless the options require them. */
    S3Requests withoutChecksums() {
        S3Writing writing = options.writing();
        return writing.checksums() == Checksums.AUTO
                ? new S3Requests(options.withWriting(writing.withChecksums(Checksums.COMPATIBLE)))
                : this;
    }

    /** Returns a copy without {@code If-None-Match}, unless the options require it. */
    S3Requests withoutCondition() {
        S3Writing writing = options.writing();
        return writing.createOnly() == CreateOnly.AUTO
                ? new S3Requests(options.withWriting(writing.withCreateOnly(CreateOnly.HEAD_GUARD)))
                : this;
    }

    /** Returns the full key in the bucket. */
    String key(ObjectKey key) {
        return options.prefix().key(key.value()).value();
    }

    HeadObjectRequest head(ObjectKey key, Optional<String> versionId) {
        var request = HeadObjectRequest.builder().bucket(options.bucket()).key(key(key));
        versionId.ifPresent(request::versionId);
        if (strict()) {
            request.checksumMode(ChecksumMode.ENABLED);
        }
        request.sseCustomerAlgorithm(sse.customerAlgorithm())
                .sseCustomerKey(sse.customerKey())
                .sseCustomerKeyMD5(sse.customerKeyMd5());
        return request.build();
    }

    /** Pins the read by version ID, or by ETag in an unversioned bucket. */
    GetObjectRequest.Builder get(ObjectKey key, S3Version version) {
        var request = GetObjectRequest.builder().bucket(options.bucket()).key(key(key));
        version.versionId().ifPresentOrElse(request::versionId, () -> request.ifMatch(version.quotedEtag()));
        request.sseCustomerAlgorithm(sse.customerAlgorithm())
                .sseCustomerKey(sse.customerKey())
                .sseCustomerKeyMD5(sse.customerKeyMd5());
        return request;
    }

    /** Requests the first byte of the latest version. */
    GetObjectRequest firstByte(ObjectKey key) {
        return GetObjectRequest.builder()
                .bucket(options.bucket())
                .key(key(key))
                .range("bytes=0-0")
                .sseCustomerAlgorithm(sse.customerAlgorithm())
                .sseCustomerKey(sse.customerKey())
                .sseCustomerKeyMD5(sse.customerKeyMd5())
                .build();
    }

    PutObjectRequest put(UploadAttempt attempt, PartBuffer bytes) {
        S3Writing writing = options.writing();
        var request = PutObjectRequest.builder()
                .bucket(options.bucket())
                .key(key(attempt.key()))
                .metadata(metadata(attempt))
                .contentType(attempt.metadata().contentType())
                .overrideConfiguration(within(options.deadlines().part()));
        if (writing.createOnly() != CreateOnly.HEAD_GUARD) {
            request.ifNoneMatch(EVERY_VERSION);
        }
        if (strict()) {
            request.checksumCRC32C(S3Checksums.base64(bytes.crc32c()));
        } else {
            request.contentMD5(bytes.md5());
        }
        writing.storageClass().ifPresent(request::storageClass);
        writing.retention()
                .ifPresent(retention -> request.objectLockMode(mode(retention))
                        .objectLockRetainUntilDate(attempt.started().plus(retention.life())));
        request.serverSideEncryption(sse.algorithm())
                .ssekmsKeyId(sse.kmsKeyId())
                .bucketKeyEnabled(sse.bucketKey());
        request.sseCustomerAlgorithm(sse.customerAlgorithm())
                .sseCustomerKey(sse.customerKey())
                .sseCustomerKeyMD5(sse.customerKeyMd5());
        return request.build();
    }

    CreateMultipartUploadRequest createMultipart(UploadAttempt attempt) {
        S3Writing writing = options.writing();
        var request = CreateMultipartUploadRequest.builder()
                .bucket(options.bucket())
                .key(key(attempt.key()))
                .metadata(metadata(attempt))
                .contentType(attempt.metadata().contentType());
        if (strict()) {
            request.checksumAlgorithm(ChecksumAlgorithm.CRC32_C).checksumType(ChecksumType.FULL_OBJECT);
        }
        writing.storageClass().ifPresent(request::storageClass);
        writing.retention()
                .ifPresent(retention -> request.objectLockMode(mode(retention))
                        .objectLockRetainUntilDate(attempt.started().plus(retention.life())));
        request.serverSideEncryption(sse.algorithm())
                .ssekmsKeyId(sse.kmsKeyId())
                .bucketKeyEnabled(sse.bucketKey());
        request.sseCustomerAlgorithm(sse.customerAlgorithm())
                .sseCustomerKey(sse.customerKey())
                .sseCustomerKeyMD5(sse.customerKeyMd5());
        return request.build();
    }

    UploadPartRequest part(ObjectKey key, String uploadId, int number, PartBuffer bytes) {
        var request = UploadPartRequest.builder()
                .bucket(options.bucket())
                .key(key(key))
                .uploadId(uploadId)
                .partNumber(number)
                .overrideConfiguration(within(options.deadlines().part()));
        if (strict()) {
            request.checksumCRC32C(S3Checksums.base64(bytes.crc32c()));
        } else {
            request.contentMD5(bytes.md5());
        }
        request.sseCustomerAlgorithm(sse.customerAlgorithm())
                .sseCustomerKey(sse.customerKey())
                .sseCustomerKeyMD5(sse.customerKeyMd5());
        return request.build();
    }

    CompleteMultipartUploadRequest complete(
            ObjectKey key, String uploadId, List<CompletedPart> parts, long size, long crc32c) {
        var request = CompleteMultipartUploadRequest.builder()
                .bucket(options.bucket())
                .key(key(key))
                .uploadId(uploadId)
                .multipartUpload(upload -> upload.parts(parts))
                .overrideConfiguration(within(options.deadlines().part()));
        if (options.writing().createOnly() != CreateOnly.HEAD_GUARD) {
            request.ifNoneMatch(EVERY_VERSION);
        }
        if (strict()) {
            request.checksumType(ChecksumType.FULL_OBJECT)
                    .checksumCRC32C(S3Checksums.base64(crc32c))
                    .mpuObjectSize(size);
        }
        request.sseCustomerAlgorithm(sse.customerAlgorithm())
                .sseCustomerKey(sse.customerKey())
                .sseCustomerKeyMD5(sse.customerKeyMd5());
        return request.build();
    }

    /** Pins the delete by version ID, or by ETag in an unversioned bucket. */
    DeleteObjectRequest delete(ObjectKey key, S3Version version) {
        var request = DeleteObjectRequest.builder().bucket(options.bucket()).key(key(key));
        version.versionId().ifPresentOrElse(request::versionId, () -> request.ifMatch(version.quotedEtag()));
        return request.build();
    }

    private static Map<String, String> metadata(UploadAttempt attempt) {
        var metadata = new HashMap<>(attempt.metadata().values());
        metadata.put(UploadAttempt.NAME, attempt.id());
        return metadata;
    }

    /** Gives each attempt half of the transfer's timeout, so that a stalled one leaves time for a retry. */
    private static Consumer<AwsRequestOverrideConfiguration.Builder> within(Duration deadline) {
        return overrides -> overrides.apiCallTimeout(deadline).apiCallAttemptTimeout(deadline.dividedBy(2));
    }

    private static ObjectLockMode mode(S3Writing.Retention retention) {
        return switch (retention.mode()) {
            case GOVERNANCE -> ObjectLockMode.GOVERNANCE;
            case COMPLIANCE -> ObjectLockMode.COMPLIANCE;
        };
    }
}
