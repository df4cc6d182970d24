package dev.rekindle.common.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.X509TrustManager;

/** Trusts the CAs that a file has at each handshake, so that a process outlives their rotation. The JDK adds the check of the host name. */
public record CaFileTrust(Path file, boolean withPublicCas) implements X509TrustManager {
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        read().checkServerTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        read().checkClientTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        try {
            return read().getAcceptedIssuers();
        } catch (CertificateException _) {
            return new X509Certificate[0]; // the handshake reports it
        }
    }

    private X509TrustManager read() throws CertificateException {
        try {
            Trust trust = Trust.only(Files.readAllBytes(file));
            return (X509TrustManager) (withPublicCas ? trust.andPublicCas() : trust).managers()[0];
        } catch (IOException | GeneralSecurityException e) {
            throw new CertificateException("cannot read the CAs in " + file + ": " + e.getMessage(), e);
        }
    }
}
