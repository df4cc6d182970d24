package dev.rekindle.localize.source;

import dev.rekindle.common.tls.Trust;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** CA certificates that replace the JDK's trust store, or add to it. */
public final class SourceTrustStore {
    private final Trust trust;
    private @Nullable SSLContext context;

    private SourceTrustStore(Trust trust) {
        this.trust = trust;
    }

    /**
     * Parses concatenated PEM certificates.
     *
     * @throws IllegalArgumentException if there is no certificate, or one is malformed
     */
    public static SourceTrustStore of(String pem) {
        try {
            return new SourceTrustStore(Trust.only(pem.getBytes(StandardCharsets.UTF_8)));
        } catch (CertificateException e) {
            throw new IllegalArgumentException("ca: expected certificates in PEM (BEGIN CERTIFICATE)", e);
        }
    }

    /** Returns a copy that also trusts the JDK's CAs. */
    public SourceTrustStore andPublicCas() {
        return new SourceTrustStore(trust.andPublicCas());
    }

    /** Creates the context on first use, so that a background thread can do it. */
    synchronized SSLContext context() {
        if (context == null) {
            try {
                context = trust.context();
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("cannot create a TLS context", e);
            }
        }
        return context;
    }
}
