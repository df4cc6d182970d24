package dev.rekindle.etcd;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The PEM files of a TLS connection, like etcdctl's {@code --cacert}, {@code --cert} and {@code --key}.
 *
 * @param authority the trusted CAs; empty for the JDK's
 * @param clientCertificate the client's chain, leaf first
 * @param clientKey an unencrypted PKCS#8, PKCS#1 (RSA) or SEC 1 (EC) key
 * @param serverName the name in the server's certificate, if it differs from the endpoint's host
 */
public record TlsFiles(
        Optional<Path> authority,
        Optional<Path> clientCertificate,
        Optional<Path> clientKey,
        Optional<String> serverName,
        Trust trust) {

    /** Whether the server's certificate is verified. */
    public enum Trust {
        /** Verifies the chain and the host name. */
        CERTIFIED,
        /** Accepts any certificate, like etcdctl's {@code --insecure-skip-tls-verify}. */
        ANYONE
    }

    /** TLS with the JDK's trusted certificates and no client certificate. */
    public static final TlsFiles SYSTEM =
            new TlsFiles(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    public TlsFiles {
        if (clientCertificate.isPresent() != clientKey.isPresent()) {
            throw new IllegalArgumentException(
                    "a client certificate and its key must be given together (--cert and --key)");
        }
    }

    /** Creates settings that verify the server's certificate. */
    public TlsFiles(
            Optional<Path> authority,
            Optional<Path> clientCertificate,
            Optional<Path> clientKey,
            Optional<String> serverName) {
        this(authority, clientCertificate, clientKey, serverName, Trust.CERTIFIED);
    }

    /** Returns a copy that skips certificate verification. */
    public TlsFiles trustingAnyone() {
        return new TlsFiles(authority, clientCertificate, clientKey, serverName, Trust.ANYONE);
    }

    /** Returns settings with a CA and no client certificate. */
    public static TlsFiles trusting(Path authority) {
        return new TlsFiles(Optional.of(authority), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns a context for the JDK's HTTPS client and server. It needs all three files. */
    public SSLContext context() throws IOException {
        try {
            return Tls.jdkContext(authority.orElseThrow(), clientCertificate.orElseThrow(), clientKey.orElseThrow());
        } catch (GeneralSecurityException e) {
            throw new IOException("the TLS files cannot be used: " + e.getMessage(), e);
        }
    }
}
