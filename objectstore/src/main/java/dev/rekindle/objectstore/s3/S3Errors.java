package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpResponse;

/**
 * Translates SDK exceptions into actionable messages. Never keeps an SDK exception as the cause, because it contains
 * the store's messages, which may quote a signed request.
 */
final class S3Errors {
    private final S3Options options;
    private final S3ServiceErrors serviceErrors;
    private final S3ClientErrors clientErrors;

    S3Errors(S3Options options, SecretFilter secrets, InstantSource clock) {
        this.options = options;
        this.serviceErrors = new S3ServiceErrors(options, secrets, clock);
        this.clientErrors = new S3ClientErrors(options, secrets);
    }

    /** {@code action} and {@code where} complete the sentence "cannot read s3://bucket/key: ...". */
    ObjectStoreException explain(String action, String where, SdkException failure) {
        String intent = "cannot " + action + " " + where + ": ";
        if (failure instanceof AwsServiceException service) {
            TranslatedError verdict = serviceErrors.translate(service);
            return new ObjectStoreException(verdict.kind, intent + verdict.text);
        }
        TranslatedError verdict = clientErrors.translate(failure);
        Throwable cause = failure.getCause();
        return cause == null
                ? new ObjectStoreException(verdict.kind, intent + verdict.text)
                : new ObjectStoreException(verdict.kind, intent + verdict.text, cause);
    }

    /** Returns the error code, or an empty string if there is none, as for HEAD. */
    static String code(AwsServiceException service) {
        AwsErrorDetails details = service.awsErrorDetails();
        return details == null || details.errorCode() == null ? "" : details.errorCode();
    }

    /** Returns whether the credentials are invalid, as opposed to lacking a permission. */
    static boolean isCredentialError(AwsServiceException service) {
        return switch (code(service)) {
            case "ExpiredToken",
                    "ExpiredTokenException",
                    "InvalidToken",
                    "TokenRefreshRequired",
                    "InvalidAccessKeyId",
                    "SignatureDoesNotMatch",
                    "InvalidClientTokenId" -> true;
            default -> false;
        };
    }

    /** Returns whether data was corrupted in transit, so that a retry may help. */
    static boolean isChecksumMismatch(AwsServiceException service) {
        return switch (code(service)) {
            case "BadDigest", "XAmzContentSHA256Mismatch", "XAmzContentChecksumMismatch" -> true;
            default -> false;
        };
    }

    /** Returns the store's time from the Date header, in whole seconds. */
    static Optional<Instant> time(SdkHttpResponse response) {
        try {
            return response.firstMatchingHeader("Date")
                    .map(date -> ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME)
                            .toInstant());
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Returns how far the store's clock is ahead of the local one. */
    static Optional<Duration> skew(SdkHttpResponse response, InstantSource clock) {
        return time(response).map(theirs -> Duration.between(clock.instant(), theirs));
    }

    ObjectStoreException missingBucket() {
        return new ObjectStoreException(Kind.NOT_FOUND, noBucket(options));
    }

    static String noBucket(S3Options options) {
        return "bucket " + options.bucket() + " does not exist" + at(options)
                + "; create it, or correct its name or the endpoint";
    }

    /** Returns " at https://host", for messages. */
    static String at(S3Options options) {
        return options.connection()
                .endpoint()
                .map(url -> " at " + url)
                .orElse(" at Amazon S3 in " + options.connection().region());
    }

    /** The kind and message of a failure. */
    record TranslatedError(Kind kind, String text) {}
}
