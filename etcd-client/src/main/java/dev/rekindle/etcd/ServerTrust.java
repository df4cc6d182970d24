package dev.rekindle.etcd;

import dev.rekindle.common.tls.Trust;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Verifies etcd's certificate. It accepts what Java accepts, and also what only Go and so etcdctl do: a name with an
 * underscore, any key usage, and any Netscape certificate type. The chain is always checked by the JDK.
 */
final class ServerTrust extends X509ExtendedTrustManager {
    /** The subject alternative name types dNSName and iPAddress (RFC 5280, 4.2.1.6). */
    private static final Integer DNS = 2;

    private static final Integer IP = 7;

    /** The JDK checks these after the chain has passed. If its texts change, such certificates are refused again. */
    private static final List<String> IGNORED_BY_GO =
            List.of("KeyUsage does not allow", "Netscape cert type does not permit");

    /** A certificate with a valid chain that is refused. The message gives the cause and the next step. */
    static final class RefusedException extends CertificateException {
        private static final long serialVersionUID = 1L;

        RefusedException(String message) {
            super(message);
        }
    }

    private final X509ExtendedTrustManager chains;
    private final String host;

    private ServerTrust(X509ExtendedTrustManager chains, String host) {
        this.chains = chains;
        this.host = host;
    }

    /** Trusts the given CAs, or the JDK's if empty. */
    static ServerTrust of(String host, Optional<List<X509Certificate>> authorities) throws GeneralSecurityException {
        return Arrays.stream(
                        authorities.map(Trust::only).orElse(Trust.PUBLIC_CAS).managers())
                .filter(X509ExtendedTrustManager.class::isInstance)
                .map(manager -> new ServerTrust((X509ExtendedTrustManager) manager, host))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no X.509 trust manager is available"));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        try {
            chains.checkServerTrusted(chain, type);
        } catch (CertificateException e) {
            String text = String.valueOf(e.getMessage());
            // Only a failed chain has a cause. A wrong extended key usage gets its own message below.
            boolean ofLeaf =
                    IGNORED_BY_GO.stream().anyMatch(text::startsWith) || !Tls.allows(chain[0], Tls.SERVER_AUTH);
            if (e.getCause() != null || !ofLeaf) {
                throw e;
            }
        }
        if (!Tls.allows(chain[0], Tls.SERVER_AUTH)) {
            throw new RefusedException(
                    "the server's certificate is not for servers: its extended key usage lacks serverAuth; give etcd a server certificate (--cert-file)");
        }
        List<List<?>> names =
                Objects.<Collection<List<?>>>requireNonNullElse(chain[0].getSubjectAlternativeNames(), List.of())
                        .stream()
                        .filter(name -> DNS.equals(name.get(0)) || IP.equals(name.get(0)))
                        .toList();
        if (names.stream().noneMatch(this::matches)) {
            throw new RefusedException("the server's certificate is not valid for this name: it is for "
                    + (names.isEmpty() ? "no name" : text(names)) + " and not " + host
                    + "; use a name or address from the certificate");
        }
    }

    private static String text(List<List<?>> names) {
        return names.stream().map(name -> String.valueOf(name.get(1))).collect(Collectors.joining(", "));
    }

    /** An address matches only an address, and a name only a name. */
    private boolean matches(List<?> name) {
        String value = String.valueOf(name.get(1));
        Optional<InetAddress> address = address(host);
        return address.isPresent()
                ? IP.equals(name.get(0)) && address.equals(address(value))
                : DNS.equals(name.get(0)) && covers(value);
    }

    private static Optional<InetAddress> address(String text) {
        try {
            return Optional.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** A wildcard matches the first label. */
    private boolean covers(String name) {
        int dot = host.indexOf('.');
        return name.equalsIgnoreCase(host)
                || (name.startsWith("*.") && dot > 0 && name.substring(1).equalsIgnoreCase(host.substring(dot)));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        try {
            chains.checkServerTrusted(chain, type, engine);
        } catch (CertificateException _) {
            checkServerTrusted(chain, type);
        }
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
