package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ReadTicket;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;
import software.amazon.awssdk.services.s3.presigner.model.PresignedGetObjectRequest;

/** Presigns URLs. A version without an ID is pinned by a signed {@code If-Match}, which the holder cannot omit. */
final class S3Tickets {
    /** The limit of SigV4. */
    private static final Duration MAX_LIFETIME = Duration.ofDays(7);

    private static final Duration MIN_LIFETIME = Duration.ofSeconds(1);

    /**
     * The assumed lifetime of a session with unknown expiry, such as one from a file. AWS refreshes sessions at least
     * this long before they expire.
     */
    private static final Duration UNKNOWN_SESSION = Duration.ofMinutes(5);

    private final S3Presigner presigner;
    private final RotatingCredentials keys;
    private final S3Requests requests;
    private final Clock clock;

    S3Tickets(S3Presigner presigner, RotatingCredentials keys, S3Requests requests, Clock clock) {
        this.presigner = presigner;
        this.keys = keys;
        this.requests = requests;
        this.clock = clock;
    }

    ReadTicket ticket(ObjectKey key, S3Version version, Duration life) {
        AwsCredentials credentials = keys.resolveCredentials();
        Optional<Duration> session = credentials.expirationTime().map(end -> Duration.between(clock.instant(), end));
        Duration granted = shorter(shorter(life, MAX_LIFETIME), session.orElse(MAX_LIFETIME));
        PresignedGetObjectRequest signed = presigner.presignGetObject(
                presign -> presign.signatureDuration(granted.compareTo(MIN_LIFETIME) < 0 ? MIN_LIFETIME : granted)
                        .getObjectRequest(requests.get(key, version).build()));
        Map<String, String> headers = new TreeMap<>();
        signed.signedHeaders().forEach((name, values) -> {
            if (!"host".equals(name.toLowerCase(Locale.ROOT))) {
                headers.put(name, String.join(",", values));
            }
        });
        Instant expires = credentials instanceof AwsSessionCredentials && session.isEmpty()
                ? clock.instant().plus(shorter(granted, UNKNOWN_SESSION))
                : signed.expiration();
        return new ReadTicket(url(signed), headers, Optional.of(expires));
    }

    private static URI url(PresignedGetObjectRequest signed) {
        try {
            return signed.url().toURI();
        } catch (URISyntaxException e) {
            // Omit the cause: the URL is a secret.
            throw new IllegalStateException("the signed URL is not a valid URI");
        }
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
