package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.net.ForbiddenAddressException;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.Set;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkServiceException;
import software.amazon.awssdk.core.retry.RetryUtils;

/** Decides which errors are transient. All others are reported without a retry. */
final class RetryableErrors {
    /** Matched by code, because the status can mislead, as with an error in the body of a 200. */
    private static final Set<String> TRANSIENT_CODES = Set.of(
            "InternalError",
            "ServiceUnavailable",
            "SlowDown",
            "SlowDownRead",
            "SlowDownWrite",
            "RequestTimeout",
            "RequestTimeoutException",
            "OperationAborted",
            "ConditionalRequestConflict",
            "IncompleteBody");

    private RetryableErrors() {}

    static boolean isRetryable(Throwable failure) {
        return failure instanceof SdkServiceException service ? isTransient(service) : isConnectionError(failure);
    }

    static boolean isThrottling(Throwable failure) {
        return failure instanceof SdkServiceException service
                && (service.statusCode() == 429
                        || service.statusCode() == 503
                        || RetryUtils.isThrottlingException(service)
                        || code(service).startsWith("SlowDown"));
    }

    private static boolean isTransient(SdkServiceException service) {
        return switch (service.statusCode()) {
            case 408, 429, 500, 502, 503, 504 -> true;
            default ->
                TRANSIENT_CODES.contains(code(service))
                        || RetryUtils.isThrottlingException(service)
                        || RetryUtils.isClockSkewException(service);
        };
    }

    /** Returns whether the connection failed for a reason other than an untrusted certificate or a blocked address. */
    private static boolean isConnectionError(Throwable failure) {
        boolean broken = failure instanceof RetryableException || failure instanceof ApiCallAttemptTimeoutException;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ForbiddenAddressException || isPermanentTlsError(cause)) {
                return false;
            }
            broken |= cause instanceof IOException;
        }
        return broken;
    }

    /** Returns whether TLS failed permanently. An interrupted handshake does not count. */
    static boolean isPermanentTlsError(Throwable cause) {
        if (cause instanceof CertificateException || cause instanceof SSLPeerUnverifiedException) {
            return true;
        }
        String message = cause instanceof SSLException ? String.valueOf(cause.getMessage()) : "";
        return message.contains("Unsupported or unrecognized SSL message") || message.contains("fatal alert");
    }

    private static String code(SdkServiceException service) {
        return service instanceof AwsServiceException aws ? S3Errors.code(aws) : "";
    }
}
