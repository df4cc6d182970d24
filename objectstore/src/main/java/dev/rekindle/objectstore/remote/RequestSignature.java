package dev.rekindle.objectstore.remote;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs and verifies requests. Thread-safe; {@code toString} shows no secrets. */
final class RequestSignature {
    private static final String ALGORITHM = "HmacSHA256";
    private static final String DATE = "X-Rekindle-Date";
    private static final String EXPIRES = "X-Rekindle-Expires";
    private static final String SIGNATURE = "&X-Rekindle-Signature=";
    private static final Duration MAX_LIFETIME = Duration.ofDays(7);

    /** How far the signer's clock may be ahead. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(15);

    private static final DateTimeFormatter BASIC =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final SecretKeySpec key;

    RequestSignature(SharedSecret secret) {
        this.key = new SecretKeySpec(secret.bytes(), ALGORITHM);
    }

    enum Verdict {
        GOOD,
        EXPIRED,
        BAD
    }

    /** Returns the signed path and query. */
    String sign(String method, String path, Query query, Instant now, Duration life) {
        String text = query.with(DATE, BASIC.format(now))
                .with(EXPIRES, String.valueOf(Math.min(life.toSeconds(), MAX_LIFETIME.toSeconds())))
                .text();
        return path + "?" + text + SIGNATURE + hmac(method, path, text);
    }

    /** Verifies the signature and its validity period. */
    Verdict check(String method, String path, String rawQuery, Instant now) {
        int at = rawQuery.lastIndexOf(SIGNATURE);
        if (at < 0) {
            return Verdict.BAD;
        }
        String text = rawQuery.substring(0, at);
        byte[] given = rawQuery.substring(at + SIGNATURE.length()).getBytes(StandardCharsets.UTF_8);
        if (!MessageDigest.isEqual(given, hmac(method, path, text).getBytes(StandardCharsets.UTF_8))) {
            return Verdict.BAD;
        }
        try {
            Query query = Query.parse(text);
            Instant begin = BASIC.parse(query.required(DATE), Instant::from);
            Duration life = Duration.ofSeconds(Long.parseLong(query.required(EXPIRES)));
            boolean early = begin.isAfter(now.plus(MAX_CLOCK_SKEW));
            return early || life.compareTo(MAX_LIFETIME) > 0 || now.isAfter(begin.plus(life))
                    ? Verdict.EXPIRED
                    : Verdict.GOOD;
        } catch (DateTimeException | IllegalArgumentException e) {
            return Verdict.BAD;
        }
    }

    private String hmac(String method, String path, String query) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            String text = method + "\n" + path + "\n" + query;
            return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("missing algorithm " + ALGORITHM, e);
        }
    }

    @Override
    public String toString() {
        return "RequestSignature";
    }
}
