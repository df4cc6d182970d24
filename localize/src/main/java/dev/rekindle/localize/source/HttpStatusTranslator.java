package dev.rekindle.localize.source;

import dev.rekindle.localize.failure.EnvironmentException;
import dev.rekindle.localize.failure.Reason;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/** Maps HTTP statuses to transient or permanent failures. */
final class HttpStatusTranslator {
    private HttpStatusTranslator() {}

    /** Returns the failure for an error status if it is transient, and throws it if it is permanent. */
    static TransientDownloadException failure(String object, int status, ResponseHeaders headers, Optional<String> code)
            throws EnvironmentException {
        String answer =
                "HTTP status " + status + code.map(text -> " (" + text + ")").orElse("");
        return switch (status) {
            case 408, 425, 429, 500, 502, 503, 504 -> new TransientDownloadException(answer, retryAfter(headers));
            case 401, 403 ->
                throw new EnvironmentException(
                        Reason.SOURCE_FORBIDDEN,
                        object + ": " + answer
                                + ": the object store refuses this URL; it may be unsigned or expired, or "
                                + "the signer's clock may be wrong: request a new URL",
                        "200 or 206",
                        answer);
            case 404, 410 ->
                throw new EnvironmentException(
                        Reason.SOURCE_NOT_FOUND,
                        object + ": " + answer + ": there is no such object; check bucket and key",
                        "200 or 206",
                        answer);
            case 409, 412, 416 -> throw changed(object);
            default -> {
                if (status >= 500) {
                    yield new TransientDownloadException(answer, retryAfter(headers));
                }
                String redirect =
                        status >= 300 && status < 400 ? ": redirects are not followed; use the final URL" : "";
                throw new EnvironmentException(
                        Reason.DOWNLOAD_FAILED, object + ": " + answer + redirect, "200 or 206", answer);
            }
        };
    }

    /** Creates the error for an object that changed after its first bytes were read. */
    static EnvironmentException changed(String object) {
        return new EnvironmentException(
                Reason.SOURCE_CHANGED,
                object
                        + ": the object changed since it was selected or first read; something overwrites a key that should never "
                        + "change. Run again to restore the current object, if that is the snapshot you want");
    }

    /** Returns the ETag if it is strong, as {@code If-Match} requires (RFC 9110, section 13.1.1). */
    static Optional<String> entityTag(ResponseHeaders headers) {
        return headers.firstValue("ETag").filter(tag -> tag.startsWith("\"") && tag.endsWith("\"") && tag.length() > 2);
    }

    /**
     * Parses seconds or a date. A date is taken relative to the response's {@code Date}, so clock skew does not matter.
     */
    private static Optional<Duration> retryAfter(ResponseHeaders headers) {
        String value = headers.firstValue("Retry-After").orElse("").strip();
        if (!value.isEmpty() && value.length() < 8 && value.chars().allMatch(unit -> unit >= '0' && unit <= '9')) {
            return Optional.of(Duration.ofSeconds(Long.parseLong(value)));
        }
        Optional<Instant> until = date(value);
        Optional<Instant> now = date(headers.firstValue("Date").orElse(""));
        return until.isPresent() && now.isPresent() && until.get().isAfter(now.get())
                ? Optional.of(Duration.between(now.get(), until.get()))
                : Optional.empty();
    }

    private static Optional<Instant> date(String value) {
        try {
            return Optional.of(ZonedDateTime.parse(value, DateTimeFormatter.RFC_1123_DATE_TIME)
                    .toInstant());
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }
}
