package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.net.ProxyFailure;
import dev.rekindle.objectstore.s3.S3Errors.TranslatedError;
import java.time.InstantSource;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/** Translates S3 error responses into actionable messages. */
final class S3ServiceErrors {
    private static final Pattern EXPECTED_REGION = Pattern.compile("expecting '([a-z0-9-]+)'");
    private static final int MAX_QUOTED_CHARS = 300;

    private final S3Options options;
    private final SecretFilter secrets;
    private final InstantSource clock;

    S3ServiceErrors(S3Options options, SecretFilter secrets, InstantSource clock) {
        this.options = options;
        this.secrets = secrets;
        this.clock = clock;
    }

    TranslatedError translate(AwsServiceException service) {
        String code = S3Errors.code(service);
        return switch (code) {
            case "NoSuchBucket" -> new TranslatedError(Kind.NOT_FOUND, S3Errors.noBucket(options));
            case "InvalidBucketName" ->
                new TranslatedError(
                        Kind.UNSUPPORTED,
                        options.bucket() + " is not a valid bucket name" + id(service)
                                + "; use 3 to 63 lower-case letters, digits, '-' and '.'");
            case "NoSuchKey", "NoSuchVersion" -> new TranslatedError(Kind.NOT_FOUND, "no such object" + id(service));
            case "NoSuchUpload" ->
                new TranslatedError(
                        Kind.UNAVAILABLE,
                        "the upload no longer exists" + id(service)
                                + "; another writer of the key, a lifecycle rule or a prune may have aborted it, try again");
            case "InvalidAccessKeyId", "InvalidClientTokenId" ->
                new TranslatedError(
                        Kind.DENIED,
                        "the store does not know this access key" + id(service) + "; check which keys are used");
            case "SignatureDoesNotMatch" ->
                new TranslatedError(
                        Kind.DENIED,
                        "the secret key does not match the access key, or a proxy changed the request" + id(service)
                                + "; check the keys");
            case "ExpiredToken", "ExpiredTokenException", "InvalidToken", "TokenRefreshRequired" ->
                new TranslatedError(
                        Kind.DENIED,
                        "the session token is expired or not valid" + id(service) + "; renew the credentials");
            case "RequestTimeTooSkewed" ->
                new TranslatedError(Kind.DENIED, skewed(service) + id(service) + "; set this machine's clock (NTP)");
            case "InvalidObjectState" ->
                new TranslatedError(
                        Kind.DENIED,
                        "the object is archived" + id(service) + "; restore it from its storage class first");
            case "QuotaExceeded",
                    "XMinioStorageFull",
                    "XMinioAdminBucketQuotaExceeded",
                    "StorageFull",
                    "EntityTooLarge" ->
                new TranslatedError(
                        Kind.NO_SPACE,
                        "no space or quota is left" + storeMessage(service) + "; free space or raise the quota");
            default -> byStatus(service);
        };
    }

    private TranslatedError byStatus(AwsServiceException service) {
        Optional<String> region = otherRegion(service);
        if (region.isPresent()) {
            return new TranslatedError(Kind.DENIED, region.get());
        }
        int status = service.statusCode();
        return switch (status) {
            case 401, 403 ->
                new TranslatedError(
                        Kind.DENIED,
                        "access denied" + storeMessage(service)
                                + "; grant s3:PutObject, s3:GetObject, s3:DeleteObject, s3:AbortMultipartUpload on "
                                + options.bucket() + "/* and s3:ListBucket on the bucket (without it S3 does not report"
                                + " that a key is missing)" + customerKeyHint());
            case 407 -> new TranslatedError(Kind.DENIED, ProxyFailure.LOGIN_REFUSED);
            case 404 ->
                new TranslatedError(
                        Kind.NOT_FOUND,
                        "not found" + storeMessage(service)
                                + "; check the bucket, and that the endpoint is an S3 store");
            case 409 ->
                new TranslatedError(
                        Kind.UNAVAILABLE,
                        "another client is writing the same key" + storeMessage(service) + "; try again");
            case 412 -> new TranslatedError(Kind.CHANGED, "the object has another version" + storeMessage(service));
            case 416 ->
                new TranslatedError(Kind.INVALID_RANGE, "the range starts past the end of the object" + id(service));
            case 501 ->
                new TranslatedError(
                        Kind.UNSUPPORTED,
                        "the store does not support this" + storeMessage(service) + compatibilityHint());
            case 507 ->
                new TranslatedError(
                        Kind.NO_SPACE, "no space is left" + storeMessage(service) + "; free space or raise the quota");
            default ->
                status >= 500 || status == 429 || status == 408 || status == 200
                        ? new TranslatedError(
                                Kind.UNAVAILABLE, "the store failed" + storeMessage(service) + "; try again later")
                        : new TranslatedError(
                                Kind.UNSUPPORTED,
                                "the store refused the request" + storeMessage(service) + compatibilityHint());
        };
    }

    /** Adds a hint, because AWS reports blocked SSE-C as a missing permission. */
    private String customerKeyHint() {
        return options.writing().encryption() instanceof Encryption.CustomerKey
                ? ", and allow SSE-C, which new buckets block: remove it from the bucket's BlockedEncryptionTypes"
                : "";
    }

    /** Returns whether the store refuses the region that the request was signed for. */
    static boolean isWrongRegion(AwsServiceException service) {
        String code = S3Errors.code(service);
        return service.statusCode() == 301
                || service.statusCode() == 307
                || code.equals("AuthorizationHeaderMalformed")
                || code.equals("IllegalLocationConstraintException");
    }

    private Optional<String> otherRegion(AwsServiceException service) {
        if (!isWrongRegion(service)) {
            return Optional.empty();
        }
        Matcher expected = EXPECTED_REGION.matcher(message(service));
        Optional<String> right = header(service, "x-amz-bucket-region")
                .or(() -> expected.find() ? Optional.of(expected.group(1)) : Optional.empty())
                .filter(name -> name.matches("[a-z0-9-]{1,40}"));
        return Optional.of("the bucket is not in region " + options.connection().region() + id(service) + "; "
                + right.map(name -> "set the region to " + name).orElse("set the region that the bucket is in"));
    }

    private String skewed(AwsServiceException service) {
        return "this machine's clock is "
                + header(service, "Date")
                        .flatMap(_ -> S3Errors.skew(service.awsErrorDetails().sdkHttpResponse(), clock))
                        .map(skew -> skew.abs().toSeconds() + " s " + (skew.isNegative() ? "ahead of" : "behind"))
                        .orElse("too far from")
                + " the store's";
    }

    /**
     * Adds a hint: stores without additional checksums or conditional writes return 400 or 501 with varying messages.
     */
    private String compatibilityHint() {
        return options.connection().endpoint().isPresent()
                        && (options.writing().checksums() == S3Writing.Checksums.STRICT
                                || options.writing().createOnly() == S3Writing.CreateOnly.NATIVE)
                ? "; it may not support S3's additional checksums or conditional writes: run a probe, and choose compatible"
                        + " checksums or the head guard"
                : "";
    }

    /**
     * Returns the store's message, which often names the missing permission, unless it quotes a request. Replaces
     * semicolons, because one separates the cause from the advice.
     */
    private String storeMessage(AwsServiceException service) {
        String message = message(service);
        return (message.isEmpty()
                        ? ""
                        : ": " + secrets.clean(message, MAX_QUOTED_CHARS).replace(';', ','))
                + id(service);
    }

    private String id(AwsServiceException service) {
        String code = S3Errors.code(service);
        String request = service.requestId() == null ? "" : ", request " + secrets.clean(service.requestId(), 64);
        return " (" + (code.isEmpty() ? "" : secrets.code(code) + ", ") + "status " + service.statusCode() + request
                + ")";
    }

    private static String message(AwsServiceException service) {
        AwsErrorDetails details = service.awsErrorDetails();
        return details == null || details.errorMessage() == null ? "" : details.errorMessage();
    }

    private static Optional<String> header(AwsServiceException service, String name) {
        AwsErrorDetails details = service.awsErrorDetails();
        return details == null || details.sdkHttpResponse() == null
                ? Optional.empty()
                : details.sdkHttpResponse().firstMatchingHeader(name);
    }
}
