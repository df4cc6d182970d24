package dev.rekindle.objectstore.net;

import dev.rekindle.common.tls.Trust;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.ReadTicket;
import dev.rekindle.objectstore.ReadTicket.PublicCas;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** The CAs that a store trusts, for its own connections and for the holder of a ticket. */
public record TrustedCas(Path file, PublicCas publicCas) {
    private static final int PEM_LINE_LENGTH = 64;

    /** Fails with {@code DENIED} if the certificates cannot be read now. Each handshake reads them again. */
    public TrustManager[] managers() throws ObjectStoreException {
        return new TrustManager[] {new Reloading(this)};
    }

    private X509TrustManager read() throws ObjectStoreException {
        Trust own = Trust.only(CertificateFile.read(file));
        try {
            return (X509TrustManager) (publicCas == PublicCas.TRUSTED ? own.andPublicCas() : own).managers()[0];
        } catch (GeneralSecurityException e) {
            throw new ObjectStoreException(
                    Kind.DENIED, "cannot read the JDK's CA certificates; check its cacerts file", e);
        }
    }

    /** Returns a client context with {@link #managers}. */
    public SSLContext context() throws ObjectStoreException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, managers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot create a TLS context", e);
        }
    }

    /** Encodes the certificates again, because the file may be in DER or contain a private key. */
    public static Optional<ReadTicket.Trust> forTicket(Optional<TrustedCas> cas) throws ObjectStoreException {
        if (cas.isEmpty()) {
            return Optional.empty();
        }
        Base64.Encoder encoder = Base64.getMimeEncoder(PEM_LINE_LENGTH, "\n".getBytes(StandardCharsets.US_ASCII));
        var pem = new StringBuilder();
        try {
            for (Certificate certificate : CertificateFile.read(cas.get().file)) {
                pem.append("-----BEGIN CERTIFICATE-----\n")
                        .append(encoder.encodeToString(certificate.getEncoded()))
                        .append("\n-----END CERTIFICATE-----\n");
            }
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("cannot encode a parsed certificate", e);
        }
        return Optional.of(new ReadTicket.Trust(pem.toString(), cas.get().publicCas));
    }

    /** The JDK adds its checks of host name and algorithms to a manager of this plain type. */
    private static final class Reloading implements X509TrustManager {
        private final TrustedCas cas;
        private volatile X509TrustManager last;

        Reloading(TrustedCas cas) throws ObjectStoreException {
            this.cas = cas;
            this.last = cas.read();
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            try {
                // A pipe can be read only once.
                last = Files.isRegularFile(cas.file) ? cas.read() : last;
            } catch (ObjectStoreException _) {
                // The file may be half written, so its last content stays in force.
            }
            last.checkServerTrusted(chain, authType);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            throw new CertificateException("a store's CAs vouch for no client");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return last.getAcceptedIssuers();
        }
    }
}
