package dev.rekindle.objectstore.s3;

import java.util.Set;
import java.util.function.Function;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/**
 * Detects which optional headers a store does not support. If the store rejects a strict request as if a header were
 * unknown, the request is retried with each fallback that the options allow. The result is cached while the store is
 * open. Thread-safe.
 */
final class Compatibility {
    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;
    private static final int NOT_IMPLEMENTED = 501;

    /** A HEAD response has no code. BadDigest is excluded because it reports corruption. */
    private static final Set<String> UNKNOWN_HEADER = Set.of("", "InvalidArgument", "InvalidRequest", "InvalidDigest");

    private volatile boolean lacksChecksums;
    private volatile boolean lacksCondition;

    /** Removes the features that the store is known to lack. */
    S3Requests supported(S3Requests wanted) {
        S3Requests requests = lacksChecksums ? wanted.withoutChecksums() : wanted;
        return lacksCondition ? requests.withoutCondition() : requests;
    }

    /** Records that the store accepts checksums but does not keep them. */
    void markChecksumsIgnored() {
        lacksChecksums = true;
    }

    /** Sends a request that may carry checksums. */
    <T> T send(S3Requests first, Function<S3Requests, T> request) {
        try {
            return request.apply(first);
        } catch (AwsServiceException refusal) {
            if (first.options().writing().checksums() != S3Writing.Checksums.AUTO || !mayBeUnsupportedHeader(refusal)) {
                throw refusal;
            }
        }
        try {
            T answer = request.apply(first.withoutChecksums());
            lacksChecksums = true;
            return answer;
        } catch (AwsServiceException answer) {
            if (answer.statusCode() == NOT_FOUND) {
                lacksChecksums = true;
            }
            throw answer;
        }
    }

    /** Sends a request that may also carry {@code If-None-Match}, which is dropped last. */
    <T> T publish(S3Requests first, Function<S3Requests, T> request) {
        try {
            return send(first, request);
        } catch (AwsServiceException refusal) {
            if (first.options().writing().createOnly() != S3Writing.CreateOnly.AUTO
                    || refusal.statusCode() != NOT_IMPLEMENTED) {
                throw refusal;
            }
        }
        T answer = send(first.withoutCondition(), request);
        lacksCondition = true;
        return answer;
    }

    private static boolean mayBeUnsupportedHeader(AwsServiceException refusal) {
        return refusal.statusCode() == NOT_IMPLEMENTED
                || (refusal.statusCode() == BAD_REQUEST && UNKNOWN_HEADER.contains(S3Errors.code(refusal)));
    }
}
