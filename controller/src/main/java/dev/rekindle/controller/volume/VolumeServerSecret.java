package dev.rekindle.controller.volume;

import dev.rekindle.controller.kube.Secrets.SecretValues;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.remote.SharedSecret;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import okhttp3.tls.HeldCertificate;

/**
 * The credentials that a volume server shares with its clients. {@code toString} omits them.
 *
 * @param certificate in PEM; self-signed and valid only for the URL's host
 * @param privateKey in PEM, PKCS #8
 * @param requestSecret a {@link SharedSecret} in Base64 that signs requests
 */
record VolumeServerSecret(URI url, String certificate, String privateKey, String requestSecret) {
    static final String URL = "url";
    static final String CERTIFICATE = "tls.crt";
    static final String PRIVATE_KEY = "tls.key";
    static final String REQUEST_SECRET = "request-secret";

    private static final Duration VALIDITY = Duration.ofDays(365);
    /** Renewal is early, because a restore's ticket may have just been signed. */
    private static final Duration RENEWED_BEFORE = Duration.ofDays(30);

    private static final Duration MAX_CLOCK_SKEW = Duration.ofHours(1);

    static VolumeServerSecret fresh(URI url, Instant now) {
        HeldCertificate held = new HeldCertificate.Builder()
                .commonName("rekindle-volume")
                .addSubjectAlternativeName(host(url))
                .validityInterval(
                        now.minus(MAX_CLOCK_SKEW).toEpochMilli(),
                        now.plus(VALIDITY).toEpochMilli())
                .ecdsa256()
                .build();
        return new VolumeServerSecret(
                url,
                held.certificatePem(),
                held.privateKeyPkcs8Pem(),
                SharedSecret.random().base64());
    }

    /** Parses a Secret. Fails with {@code SecretNotFound} if a value is missing or invalid. */
    static VolumeServerSecret read(SecretValues values) throws ProblemException {
        try {
            return new VolumeServerSecret(
                    URI.create(values.text(URL)),
                    new String(values.bytes(CERTIFICATE), StandardCharsets.UTF_8),
                    new String(values.bytes(PRIVATE_KEY), StandardCharsets.UTF_8),
                    values.text(REQUEST_SECRET));
        } catch (IllegalArgumentException e) {
            throw values.unusable(URL, "is not a URL");
        }
    }

    /**
     * Returns whether the certificate is for this URL, is valid now and is not due for renewal. It may not be valid yet
     * if the clock was ahead.
     */
    boolean isValidFor(URI at, Instant now) {
        try {
            var parsed = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(certificate.getBytes(StandardCharsets.UTF_8)));
            return url.equals(at)
                    && !now.isBefore(parsed.getNotBefore().toInstant())
                    && now.plus(RENEWED_BEFORE).isBefore(parsed.getNotAfter().toInstant());
        } catch (CertificateException e) {
            return false;
        }
    }

    /**
     * Replaces the certificate and keeps the request secret. Issued tickets trust the old certificate until they are
     * reissued at half their lifetime.
     */
    VolumeServerSecret renewed(URI at, Instant now) {
        VolumeServerSecret fresh = fresh(at, now);
        return new VolumeServerSecret(fresh.url(), fresh.certificate(), fresh.privateKey(), requestSecret);
    }

    Map<String, String> values() {
        var values = new TreeMap<String, String>();
        values.put(URL, url.toString());
        values.put(CERTIFICATE, certificate);
        values.put(PRIVATE_KEY, privateKey);
        values.put(REQUEST_SECRET, requestSecret);
        return values;
    }

    /** Returns a hash that changes when the pod must restart. */
    String fingerprint() {
        return VolumeServer.shortHash(certificate + requestSecret);
    }

    private static String host(URI url) {
        String host = url.getHost();
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    @Override
    public String toString() {
        return "KeeperSecret[" + url + "]";
    }
}
