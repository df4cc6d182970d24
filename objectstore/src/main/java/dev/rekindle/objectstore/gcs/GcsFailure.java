package dev.rekindle.objectstore.gcs;

import com.google.api.client.googleapis.json.GoogleJsonError;
import com.google.api.client.http.HttpHeaders;
import com.google.api.client.http.HttpResponse;
import com.google.api.client.http.HttpResponseException;
import com.google.api.client.json.gson.GsonFactory;
import com.google.auth.Retryable;
import com.google.cloud.BaseServiceException;
import dev.rekindle.objectstore.net.ForbiddenAddressException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * A failed request, without secrets. The HTTP client's exceptions contain the upload session URL, which grants write
 * access.
 *
 * @param status the HTTP status; 0 without a response
 * @param reason Google's reason code, e.g. {@code retentionPolicyNotMet}; may be empty
 * @param message the store's message, redacted; may be empty
 * @param network the cause, if there was no response
 */
record GcsFailure(
        int status,
        String reason,
        String message,
        Optional<Duration> retryAfter,
        @Nullable IOException network) {
    private static final Set<Integer> TRANSIENT_STATUSES = Set.of(408, 429, 500, 502, 503, 504);
    private static final Set<String> TRANSIENT_REASONS = Set.of("rateLimitExceeded", "userRateLimitExceeded");
    private static final int MAX_BODY_BYTES = 64 * 1024;

    /** Converts an exception of the client or the network. */
    static GcsFailure of(Throwable thrown) {
        for (Throwable each = thrown; each != null; each = each.getCause()) {
            switch (each) {
                case GcsFailureException own -> {
                    return own.problem();
                }
                case HttpResponseException answer
                when !isTokenError(thrown) -> {
                    return parse(answer.getStatusCode(), String.valueOf(answer.getContent()), answer.getHeaders());
                }
                default -> {}
            }
        }
        if (thrown instanceof BaseServiceException service && service.getCode() > 0) {
            String reason = service.getReason() == null ? "" : service.getReason();
            return new GcsFailure(
                    service.getCode(), reason, GcsRedactor.text(service.getMessage()), Optional.empty(), null);
        }
        return new GcsFailure(0, "", "", Optional.empty(), network(thrown));
    }

    /** Reads and closes an error response. */
    static GcsFailure of(HttpResponse response) throws IOException {
        int status = response.getStatusCode();
        HttpHeaders headers = response.getHeaders();
        try (var body = response.getContent()) {
            byte[] text = body == null ? new byte[0] : body.readNBytes(MAX_BODY_BYTES);
            return parse(status, new String(text, StandardCharsets.UTF_8), headers);
        } finally {
            response.disconnect();
        }
    }

    /** Returns whether a retry may succeed. */
    boolean isTransient() {
        if (network == null) {
            return TRANSIENT_STATUSES.contains(status) || TRANSIENT_REASONS.contains(reason);
        }
        return switch (network) {
            case SSLHandshakeException _, SSLPeerUnverifiedException _, NonRetryableGcsException _ -> false;
            case ForbiddenAddressException _ -> false;
            case Retryable token -> token.isRetryable();
            default -> true;
        };
    }

    /** Returns whether the store may have executed the request despite the error. */
    boolean isAmbiguous() {
        return status == 0 || status >= 500 || status == 408;
    }

    private static GcsFailure parse(int status, String body, HttpHeaders headers) {
        var error = new GoogleJsonError();
        try {
            Envelope envelope = GsonFactory.getDefaultInstance().fromString(body, Envelope.class);
            if (envelope != null && envelope.error != null) {
                error = envelope.error;
            }
        } catch (IOException | IllegalArgumentException _) {
            // Not Google's JSON: a proxy's page, or plain text.
            error.setMessage(body.startsWith("<") ? "" : body);
        }
        List<GoogleJsonError.ErrorInfo> details = error.getErrors() == null ? List.of() : error.getErrors();
        String reason = details.isEmpty() || details.getFirst().getReason() == null
                ? ""
                : details.getFirst().getReason();
        return new GcsFailure(
                status, GcsRedactor.text(reason), GcsRedactor.text(error.getMessage()), retryAfter(headers), null);
    }

    private static Optional<Duration> retryAfter(@Nullable HttpHeaders headers) {
        String value = headers == null ? null : headers.getRetryAfter();
        return value != null && value.matches("\\d{1,6}")
                ? Optional.of(Duration.ofSeconds(Long.parseLong(value)))
                : Optional.empty();
    }

    /** Returns whether the error is from the token service instead of the store. */
    private static boolean isTokenError(Throwable thrown) {
        for (Throwable each = thrown; each != null; each = each.getCause()) {
            if (each instanceof Retryable) {
                return true;
            }
        }
        return false;
    }

    /** Returns the cause that best describes a network, token or credential failure. */
    private static IOException network(Throwable thrown) {
        IOException found = null;
        for (Throwable each = thrown; each != null; each = each.getCause()) {
            if (each instanceof IOException io
                    && (io instanceof Retryable
                            || io instanceof NonRetryableGcsException
                            || found == null
                            || !(found instanceof Retryable))) {
                found = io;
            }
        }
        return found == null ? new IOException(thrown.getClass().getSimpleName()) : found;
    }

    /** The JSON around an error. */
    public static final class Envelope extends com.google.api.client.json.GenericJson {
        @com.google.api.client.util.Key
        private @Nullable GoogleJsonError error;
    }
}
