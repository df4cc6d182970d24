package dev.rekindle.localize.source;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** CA certificates that replace the JDK's trust store, or add to it. */
public final class SourceTrustStore {
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----", Pattern.DOTALL);

    private final Collection<? extends Certificate> certificates;
    private final boolean withPublicCas;
    private @Nullable SSLContext context;

    private SourceTrustStore(Collection<? extends Certificate> certificates, boolean withPublicCas) {
        this.certificates = certificates;
        this.withPublicCas = withPublicCas;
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
            return new SourceTrustStore(certificates, false);
        } catch (CertificateException e) {
            throw new IllegalArgumentException("ca: expected certificates in PEM (BEGIN CERTIFICATE)", e);
        }
    }

    /** Returns a copy that also trusts the JDK's CAs. */
    public SourceTrustStore andPublicCas() {
        return new SourceTrustStore(certificates, true);
    }

    private SSLContext createContext() {
        try {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            List<Certificate> all = new ArrayList<>(certificates);
            if (withPublicCas && managers(null)[0] instanceof X509TrustManager jdk) {
                all.addAll(List.of(jdk.getAcceptedIssuers()));
            }
            for (Certificate certificate : all) {
                trusted.setCertificateEntry("ca-" + trusted.size(), certificate);
            }
            SSLContext created = SSLContext.getInstance("TLS");
            created.init(null, managers(trusted), null);
            return created;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot create a TLS context", e);
        }
    }

    private static TrustManager[] managers(@Nullable KeyStore trusted) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(trusted);
        return factory.getTrustManagers();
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
            context = createContext();
        }
        return context;
    }
}
