package dev.rekindle.backup.etcd;

import dev.rekindle.backup.etcd.EtcdException.Kind;
import dev.rekindle.objectstore.net.PemCertificates;
import dev.rekindle.objectstore.text.UserInput;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/** Builds a TLS context from PEM files with the JDK's provider. */
final class Tls {
    private static final long MAX_FILE_BYTES = 1 << 20;

    private Tls() {}

    static SslContext context(Endpoint endpoint, TlsFiles files) throws EtcdException {
        try {
            SslContextBuilder builder = GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK);
            Optional<List<X509Certificate>> caCertificates = files.authority().isPresent()
                    ? Optional.of(caCertificates(files.authority().get()))
                    : Optional.empty();
            if (files.trust() == TlsFiles.Trust.ANYONE) {
                builder.trustManager(InsecureTrustManagerFactory.INSTANCE);
            } else if (endpoint.isInvalidUriHost() && files.serverName().isEmpty()) {
                builder.trustManager(UnderscoreHostTrust.of(endpoint.tlsName(), caCertificates));
            } else if (caCertificates.isPresent()) {
                builder.trustManager(caCertificates.get());
            }
            if (files.clientCertificate().isPresent() && files.clientKey().isPresent()) {
                ClientIdentity client = ClientIdentity.read(
                        files.clientCertificate().get(), files.clientKey().get());
                builder.keyManager(client.key(), client.chain());
            }
            return builder.build();
        } catch (NoSuchFileException e) {
            throw new EtcdException(Kind.TLS, endpoint, "the file " + e.getMessage() + " does not exist", e);
        } catch (IOException | GeneralSecurityException e) {
            throw new EtcdException(Kind.TLS, endpoint, "the TLS files cannot be used: " + e.getMessage(), e);
        }
    }

    /**
     * Returns a hint for a failed handshake: the CA file has no CA, or another CA signed the client certificate.
     * Neither is an error in itself: etcd may use separate CAs for servers and clients, and a server certificate can be
     * trusted directly.
     */
    static Optional<String> caHint(TlsFiles files) {
        if (files.authority().isEmpty()) {
            return Optional.empty();
        }
        Path authority = files.authority().get();
        try {
            List<X509Certificate> trusted = caCertificates(authority);
            if (trusted.stream().allMatch(one -> one.getBasicConstraints() < 0)) {
                return Optional.of(authority + " contains "
                        + name(trusted.getFirst().getSubjectX500Principal()) + ", which is not a CA");
            }
            if (files.clientCertificate().isEmpty()) {
                return Optional.empty();
            }
            Path client = files.clientCertificate().get();
            X509Certificate last =
                    certificates(client, "the client certificate (--cert)").getLast();
            return trusted.stream().anyMatch(one -> isSigned(last, one))
                    ? Optional.empty()
                    : Optional.of("the certificate in " + client + " was signed by "
                            + name(last.getIssuerX500Principal()) + ", but " + authority + " contains "
                            + name(trusted.getFirst().getSubjectX500Principal()));
        } catch (IOException | GeneralSecurityException _) {
            return Optional.empty(); // the files changed after the connection was opened
        }
    }

    private static boolean isSigned(X509Certificate certificate, X509Certificate authority) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return certificate.equals(authority);
        }
    }

    private static List<X509Certificate> caCertificates(Path file) throws IOException, CertificateException {
        return certificates(file, "the CA certificates (--cacert)");
    }

    /** Returns at least one certificate, or throws. */
    static List<X509Certificate> certificates(Path file, String what) throws IOException, CertificateException {
        byte[] content = read(file);
        List<X509Certificate> all;
        try {
            all = PemCertificates.parse(content);
        } catch (CertificateException e) {
            throw new CertificateException(file + " is damaged or not a PEM certificate file: " + e.getMessage(), e);
        }
        if (all.isEmpty()) {
            throw new CertificateException(file + " contains " + describeContent(UserInput.decode(content))
                    + " instead of " + what + "; a PEM file with BEGIN CERTIFICATE is expected");
        }
        return all;
    }

    /** Returns a display name such as {@code CN=etcd-ca}. */
    static String name(X500Principal who) {
        return who.getName().isEmpty() ? "an unnamed CA" : who.getName();
    }

    private static String describeContent(String text) {
        if (text.isBlank()) {
            return "nothing";
        }
        if (text.contains("PRIVATE KEY-----")) {
            return "a private key";
        }
        if (text.contains("CERTIFICATE REQUEST-----")) {
            return "a certificate signing request";
        }
        return text.contains("PUBLIC KEY-----") ? "a public key" : "something else";
    }

    /** Reads a PEM file, with a size limit. */
    static byte[] read(Path file) throws IOException {
        if (Files.size(file) > MAX_FILE_BYTES) {
            throw new IOException(file + " is larger than 1 MiB, too large for a PEM key or certificate file");
        }
        return Files.readAllBytes(file);
    }
}
