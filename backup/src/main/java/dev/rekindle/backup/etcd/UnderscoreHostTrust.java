package dev.rekindle.backup.etcd;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Verifies certificates for host names with an underscore, which Go and etcdctl accept but Java does not. The JDK
 * checks the chain, and this class checks the name.
 */
final class UnderscoreHostTrust extends X509ExtendedTrustManager {
    /** The subject alternative name type dNSName (RFC 5280, 4.2.1.6). */
    private static final Integer DNS = 2;

    private final X509TrustManager chains;
    private final String host;

    private UnderscoreHostTrust(X509TrustManager chains, String host) {
        this.chains = chains;
        this.host = host;
    }

    /** Trusts the given CAs, or the JDK's if empty. */
    static UnderscoreHostTrust of(String host, Optional<List<X509Certificate>> authorities)
            throws IOException, GeneralSecurityException {
        KeyStore trusted = null;
        if (authorities.isPresent()) {
            trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (X509Certificate one : authorities.get()) {
                trusted.setCertificateEntry("authority-" + trusted.size(), one);
            }
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(trusted);
        return Arrays.stream(factory.getTrustManagers())
                .filter(X509TrustManager.class::isInstance)
                .map(manager -> new UnderscoreHostTrust((X509TrustManager) manager, host))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no X.509 trust manager is available"));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        chains.checkServerTrusted(chain, type);
        Collection<List<?>> names = chain[0].getSubjectAlternativeNames();
        if (names == null
                || names.stream().noneMatch(name -> DNS.equals(name.get(0)) && covers(String.valueOf(name.get(1))))) {
            throw new CertificateException(
                    "it is for " + (names == null ? "no name" : text(names)) + " and not " + host);
        }
    }

    private static String text(Collection<List<?>> names) {
        return names.stream().map(name -> String.valueOf(name.get(1))).collect(Collectors.joining(", "));
    }

    /** A wildcard matches the first label. */
    private boolean covers(String name) {
        int dot = host.indexOf('.');
        return name.equalsIgnoreCase(host)
                || (name.startsWith("*.") && dot > 0 && name.substring(1).equalsIgnoreCase(host.substring(dot)));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkServerTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("client certificates are not supported");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return chains.getAcceptedIssuers();
    }
}
