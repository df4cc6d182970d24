package dev.rekindle.objectstore.gcs;

import com.google.auth.Retryable;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.net.ForbiddenAddressException;
import dev.rekindle.objectstore.net.ProxyFailure;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Set;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Translates every {@link GcsFailure} into an actionable message. */
final class GcsErrors {
    private static final Set<String> LOCKED =
            Set.of("retentionPolicyNotMet", "objectUnderActiveHold", "forbiddenByRetention");

    /** Ends the message for a checksum mismatch. */
    static final String DAMAGED = "; the data was corrupted in transit and not stored: try again";

    /** Ends the message for a locked object. */
    static final String PROTECTED = "; a retention policy or a hold protects this object: wait until it ends";

    private GcsErrors() {}

    /**
     * Creates the exception for a failed action.
     *
     * @param action a verb, such as "write" or "read"
     * @param place {@code gs://bucket/key}
     */
    static ObjectStoreException explain(String action, String place, GcsFailure problem) {
        String start = "cannot " + action + " " + place + ": ";
        IOException network = problem.network();
        if (network != null) {
            return networkError(start, network);
        }
        if (problem.status() == 407) {
            return new ObjectStoreException(Kind.DENIED, start + ProxyFailure.LOGIN_REFUSED);
        }
        Kind kind = kind(problem);
        return new ObjectStoreException(kind, start + describeResponse(problem) + advice(kind, problem));
    }

    static ObjectStoreException alreadyExists(String place) {
        return new ObjectStoreException(
                Kind.ALREADY_EXISTS, place + " already exists and is never replaced; choose another name");
    }

    static ObjectStoreException notFound(String place) {
        return new ObjectStoreException(Kind.NOT_FOUND, "no object at " + place + "; it was deleted or never written");
    }

    static ObjectStoreException changed(String place, String expected, String found) {
        return new ObjectStoreException(
                Kind.CHANGED,
                place + " changed: expected generation " + expected + ", found " + found
                        + "; something other than rekindle wrote this object");
    }

    static ObjectStoreException interrupted(String action, String place) {
        Thread.currentThread().interrupt();
        return new ObjectStoreException(Kind.INTERRUPTED, "interrupted while trying to " + action + " " + place);
    }

    private static Kind kind(GcsFailure problem) {
        if (problem.isTransient()) {
            return Kind.UNAVAILABLE;
        }
        String reported = problem.message().toLowerCase(Locale.ROOT);
        if (problem.reason().equals("quotaExceeded") || reported.contains("quota exceeded")) {
            return Kind.NO_SPACE;
        }
        return switch (problem.status()) {
            case 401, 403 -> Kind.DENIED;
            case 404, 410 -> Kind.NOT_FOUND;
            case 412 -> Kind.CHANGED;
            case 416 -> Kind.INVALID_RANGE;
            // A checksum mismatch means that the data was corrupted in transit and not stored.
            case 400 -> reported.contains("crc32c") || reported.contains("hash") ? Kind.UNAVAILABLE : Kind.UNSUPPORTED;
            default -> problem.status() >= 500 ? Kind.UNAVAILABLE : Kind.UNSUPPORTED;
        };
    }

    private static String describeResponse(GcsFailure problem) {
        String reported = problem.message().isEmpty() ? "" : " (" + problem.message() + ")";
        return "the store returned " + problem.status() + reported;
    }

    private static String advice(Kind kind, GcsFailure problem) {
        return switch (kind) {
            case DENIED -> denied(problem);
            case NOT_FOUND -> "; check the bucket and object names, and that these credentials can access them";
            case NO_SPACE -> "; raise the quota or free space";
            case UNAVAILABLE ->
                switch (problem.status()) {
                    case 400 -> DAMAGED;
                    case 429 -> "; requests are rate-limited: try again later, or at another time of day";
                    default -> "; try again later";
                };
            case UNSUPPORTED -> "; check the options: key, storage class, endpoint";
            case ALREADY_EXISTS, CHANGED, INVALID_RANGE, INTERRUPTED, OUTCOME_UNKNOWN -> "";
        };
    }

    private static String denied(GcsFailure problem) {
        String reported = problem.message().toLowerCase(Locale.ROOT);
        if (LOCKED.contains(problem.reason()) || reported.contains("retention") || reported.contains("hold")) {
            return PROTECTED;
        }
        return problem.status() == 401
                ? "; specify a service-account file, or run gcloud auth application-default login"
                : "; grant these credentials roles/storage.objectUser on the bucket, or use other credentials";
    }

    private static ObjectStoreException networkError(String start, IOException network) {
        if (network instanceof Retryable token) {
            return token.isRetryable()
                    ? new ObjectStoreException(Kind.UNAVAILABLE, start + "cannot get an access token; try again later")
                    : new ObjectStoreException(
                            Kind.DENIED,
                            start + "Google refused an access token for these credentials; check that the key was not"
                                    + " revoked and the clock is correct, or sign in again");
        }
        if (network instanceof NonRetryableGcsException refused) {
            return new ObjectStoreException(refused.kind(), start + refused.getMessage());
        }
        if (network instanceof ForbiddenAddressException forbidden) {
            return new ObjectStoreException(
                    Kind.DENIED, start + forbidden.getMessage() + "; check the endpoint", forbidden);
        }
        return new ObjectStoreException(Kind.UNAVAILABLE, start + reason(network), network);
    }

    static String reason(IOException network) {
        return switch (network) {
            case GcsTransport.NoConnectionException explained -> String.valueOf(explained.getMessage());
            case UnknownHostException _ -> "unknown host; check the endpoint and DNS";
            case SSLHandshakeException _, SSLPeerUnverifiedException _ ->
                "its certificate is not trusted (" + GcsRedactor.text(network.getMessage())
                        + "); specify the PEM file of its CA, or check the endpoint";
            case SSLException _ -> "TLS failed (" + GcsRedactor.text(network.getMessage()) + "); check the endpoint";
            case ConnectException _, NoRouteToHostException _ ->
                "connection failed; check endpoint, proxy and network policy";
            case SocketTimeoutException _ -> "the request timed out; check the network and try again";
            default ->
                "the connection was lost (" + network.getClass().getSimpleName() + " "
                        + GcsRedactor.text(network.getMessage()) + "); try again";
        };
    }
}
