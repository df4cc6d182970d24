package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.net.ForbiddenAddressException;
import dev.rekindle.objectstore.net.ProxyFailure;
import dev.rekindle.objectstore.s3.S3Errors.TranslatedError;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.regex.Pattern;
import org.apache.hc.client5.http.ConnectTimeoutException;
import software.amazon.awssdk.core.exception.SdkException;

/** Translates connection, TLS and credential failures into actionable messages. */
final class S3ClientErrors {
    private static final int MAX_QUOTED_CHARS = 300;
    private static final Pattern SSO_SESSION =
            Pattern.compile("(?s)^" + RotatingCredentials.MISSING + ".*(SSO|Sso|sso/cache|Token is expired)");

    private final S3Options options;
    private final SecretFilter secrets;

    S3ClientErrors(S3Options options, SecretFilter secrets) {
        this.options = options;
        this.secrets = secrets;
    }

    /** Names the proxy, or a proxy variable that is not used, if the store gave no response. */
    TranslatedError translate(SdkException failure) {
        TranslatedError error = byCause(failure);
        S3Connection connection = options.connection();
        if (error.kind() != Kind.UNAVAILABLE) {
            return error;
        }
        if (connection.proxyUrl().isPresent()) {
            return new TranslatedError(
                    Kind.UNAVAILABLE,
                    ProxyFailure.explain(connection.proxyUrl().get(), failure).orElse(error.text()));
        }
        return connection
                .unusedProxy()
                .map(variable -> new TranslatedError(Kind.UNAVAILABLE, error.text() + "; " + variable.storeAdvice()))
                .orElse(error);
    }

    private TranslatedError byCause(SdkException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ForbiddenAddressException forbidden) {
                return new TranslatedError(
                        Kind.DENIED, forbidden.getMessage() + "; correct the endpoint or allow the address");
            }
            if (RetryableErrors.isPermanentTlsError(cause)) {
                return tlsError(String.valueOf(cause.getMessage()));
            }
            if (cause instanceof UnknownHostException) {
                return new TranslatedError(
                        Kind.UNAVAILABLE,
                        "the host" + S3Errors.at(options)
                                + " cannot be resolved; check the endpoint, the region and DNS");
            }
            if (cause instanceof ConnectException || cause instanceof ConnectTimeoutException) {
                return new TranslatedError(
                        Kind.UNAVAILABLE,
                        "nothing answers" + S3Errors.at(options) + "; check endpoint, port and firewall");
            }
            if (cause instanceof SocketTimeoutException) {
                return new TranslatedError(
                        Kind.UNAVAILABLE,
                        "the store" + S3Errors.at(options) + " did not respond for more than "
                                + options.deadlines().idle().toSeconds() + " s; check the network and try again");
            }
        }
        String text = String.valueOf(failure.getMessage());
        if (SSO_SESSION.matcher(text).find()) {
            return new TranslatedError(
                    Kind.DENIED,
                    "the SSO profile provides no credentials; run aws sso login, and check its account and role");
        }
        boolean keys = text.toLowerCase(Locale.ROOT).contains("credentials") || text.contains("key file");
        String message = secrets.clean(text.replace(RotatingCredentials.MISSING, ""), MAX_QUOTED_CHARS)
                .replace(';', ',');
        return keys
                ? new TranslatedError(
                        Kind.DENIED,
                        noKeys(message)
                                + "; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or specify a profile or key files")
                : new TranslatedError(Kind.UNAVAILABLE, message + "; check endpoint and network, and try again");
    }

    private TranslatedError tlsError(String message) {
        // The JDK prefixes the message with class names.
        String reason = secrets.clean(message.replaceFirst(".*Exception: ", ""), MAX_QUOTED_CHARS);
        return message.contains("Unsupported or unrecognized SSL message")
                ? new TranslatedError(
                        Kind.DENIED,
                        "the server" + S3Errors.at(options) + " does not use TLS (" + reason
                                + "); correct the port, or use http:// if that is intended")
                : new TranslatedError(
                        Kind.DENIED,
                        "the certificate" + S3Errors.at(options) + " is not trusted (" + reason
                                + "); specify the PEM file of the store's CA (ca=FILE), or correct the endpoint");
    }

    /** Replaces the SDK's message, which only lists class names if no credentials are configured. */
    private String noKeys(String message) {
        return options.credentials() instanceof S3Credentials.Ambient
                        && options.connection().endpoint().isPresent()
                ? "no keys were found in the environment or the default profile (machine credentials are not sent to a"
                        + " custom endpoint unless allowed)"
                : "no usable keys: " + message;
    }
}
