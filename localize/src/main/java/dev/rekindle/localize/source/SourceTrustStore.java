package dev.rekindle.localize.source;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** CA certificates that replace the JDK's trust store. */
public final class SourceTrustStore {
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----", Pattern.DOTALL);

    private final Collection<? extends Certificate> certificates;
    private @Nullable SSLContext context;

    private SourceTrustStore(Collection<? extends Certificate> certificates) {
        this.certificates = certificates;
    }

    /**
     * Parses concatenated PEM certificates.
     *
     * @throws IllegalArgumentException if there is no certificate, or one is malformed
     */
    public static SourceTrustStore of(String pem) {
        try {
            Collection<? extends Certificate> certificates = CertificateFactory.getInstance("X.509")
                    .generateCertificates(
                            new ByteArrayInputStream(certificates(pem).getBytes(StandardCharsets.US_ASCII)));
            if (certificates.isEmpty()) {
                throw new IllegalArgumentException("ca: expected certificates in PEM (BEGIN CERTIFICATE)");
            }
            return new SourceTrustStore(certificates);
        } catch (CertificateException e) {
            throw new IllegalArgumentException("ca: expected certificates in PEM (BEGIN CERTIFICATE)", e);
        }
    }

    private static SSLContext createContext(Collection<? extends Certificate> certificates) {
        try {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            int number = 0;
            for (Certificate certificate : certificates) {
                trusted.setCertificateEntry("ca-" + number++, certificate);
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, factory.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot create a TLS context", e);
        }
    }

    /** Extracts the certificates. A PEM file may also contain keys and comments, at which Java's parser stops. */
    private static String certificates(String pem) {
        var text = new StringBuilder();
        Matcher block = CERTIFICATE.matcher(pem);
        while (block.find()) {
            text.append(block.group()).append('\n');
        }
        return text.toString();
    }

    /** Creates the context on first use, so that a background thread can do it. */
    synchronized SSLContext context() {
        if (context == null) {
            context = createContext(certificates);
        }
        return context;
    }
}
