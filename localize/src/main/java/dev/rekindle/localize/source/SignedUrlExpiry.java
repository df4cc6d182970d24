package dev.rekindle.localize.source;

import java.net.URI;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The expiry of a presigned URL, read from its query: {@code X-Amz-Date} and {@code X-Amz-Expires} (AWS Signature
 * Version 4), or their {@code X-Goog-} and, for the volume server, {@code X-Rekindle-} equivalents. Needed because
 * stores return the same 403 for expired and forbidden URLs.
 */
record SignedUrlExpiry(Instant expiresAt) {
    private static final DateTimeFormatter BASIC =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Returns empty if the URL is not presigned in a known format. */
    static Optional<SignedUrlExpiry> of(URI url) {
        Map<String, String> query = query(url);
        return of(query, "x-amz-").or(() -> of(query, "x-goog-")).or(() -> of(query, "x-rekindle-"));
    }

    private static Optional<SignedUrlExpiry> of(Map<String, String> query, String vendor) {
        String begin = query.get(vendor + "date");
        String seconds = query.get(vendor + "expires");
        if (begin == null || seconds == null) {
            return Optional.empty();
        }
        try {
            Instant start = BASIC.parse(begin, Instant::from);
            return Optional.of(new SignedUrlExpiry(start.plusSeconds(Integer.parseInt(seconds))));
        } catch (DateTimeException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    private static Map<String, String> query(URI url) {
        Map<String, String> values = new HashMap<>();
        String query = url.getRawQuery() == null ? "" : url.getRawQuery();
        for (String pair : query.split("&", -1)) {
            int equals = pair.indexOf('=');
            if (equals > 0) {
                values.put(pair.substring(0, equals).toLowerCase(Locale.ROOT), pair.substring(equals + 1));
            }
        }
        return values;
    }

    /** Returns whether the URL had expired at the time of this response, by the server's clock. */
    boolean expiredBefore(ResponseHeaders response) {
        try {
            String date = response.firstValue("Date").orElse("");
            return ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME)
                    .toInstant()
                    .isAfter(expiresAt);
        } catch (DateTimeException _) {
            return false;
        }
    }
}
