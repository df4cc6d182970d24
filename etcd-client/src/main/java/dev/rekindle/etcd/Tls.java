package dev.rekindle.etcd;

import dev.rekindle.common.text.UserInput;
import dev.rekindle.common.tls.PemCertificates;
import dev.rekindle.common.tls.Trust;
import dev.rekindle.etcd.EtcdException.Kind;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.security.auth.x500.X500Principal;

/** Builds a TLS context from PEM files with the JDK's provider. */
final class Tls {
    /** Extended key usages (RFC 5280, 4.2.1.12). */
    static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";

    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final String ANY_USAGE = "2.5.29.37.0";

    private static final int MAX_FILE_BYTES = 1 << 20;

    /** A pipe, as in {@code --cacert <(command)}, can be read once, but every connection needs its content. */
    private static final Map<Path, byte[]> PIPED = new HashMap<>();

    private Tls() {}

    /** Builds the context for a server that must have this name in its certificate. */
    static SslContext context(Endpoint endpoint, String serverName, TlsFiles files) throws EtcdException {
        try {
            SslContextBuilder builder = GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK);
            Optional<List<X509Certificate>> caCertificates = files.authority().isPresent()
                    ? Optional.of(caCertificates(files.authority().get()))
                    : Optional.empty();
            if (files.trust() == TlsFiles.Trust.ANYONE) {
                builder.trustManager(InsecureTrustManagerFactory.INSTANCE);
            } else {
                builder.trustManager(ServerTrust.of(serverName, caCertificates));
            }
            if (files.clientCertificate().isPresent() && files.clientKey().isPresent()) {
                ClientIdentity client = ClientIdentity.read(
                        files.clientCertificate().get(), files.clientKey().get());
                builder.keyManager(new ClientKeys(client));
            }
            return builder.build();
        } catch (NoSuchFileException e) {
            throw new EtcdException(Kind.TLS, endpoint, "the file " + e.getMessage() + " does not exist", e);
        } catch (AccessDeniedException e) {
            throw new EtcdException(
                    Kind.TLS,
                    endpoint,
                    "cannot read " + e.getFile() + ": permission denied; run as a user who can read it",
                    e);
        } catch (IOException | GeneralSecurityException e) {
            throw new EtcdException(Kind.TLS, endpoint, "the TLS files cannot be used: " + e.getMessage(), e);
        }
    }

    /** Returns whether the extended key usage permits a purpose. */
    static boolean allows(X509Certificate certificate, String purpose) throws CertificateException {
        List<String> usages = certificate.getExtendedKeyUsage();
        return usages == null || usages.contains(purpose) || usages.contains(ANY_USAGE);
    }

    /** Returns why no server that checks it accepts the client certificate, and the next step. */
    static Optional<String> clientDefect(TlsFiles files) {
        if (files.clientCertificate().isEmpty() || files.clientKey().isEmpty()) {
            return Optional.empty();
        }
        try {
            List<X509Certificate> chain = ClientIdentity.read(
                            files.clientCertificate().get(), files.clientKey().get())
                    .chain();
            if (!allows(chain.getFirst(), CLIENT_AUTH)) {
                return Optional.of(
                        "it is not for clients: its extended key usage lacks clientAuth; specify a client certificate, such as kubeadm's healthcheck-client.crt");
            }
            Instant now = Instant.now();
            for (X509Certificate one : chain) {
                String who = one.equals(chain.getFirst()) ? "it" : "its issuer " + name(one.getSubjectX500Principal());
                if (now.isAfter(one.getNotAfter().toInstant())) {
                    return Optional.of(
                            who + " has expired on " + one.getNotAfter().toInstant() + "; renew it");
                }
                if (now.isBefore(one.getNotBefore().toInstant())) {
                    return Optional.of(
                            who + " is not valid before " + one.getNotBefore().toInstant() + "; check the clocks");
                }
            }
            return Optional.empty();
        } catch (IOException | GeneralSecurityException _) {
            return Optional.empty(); // the files changed after the connection was opened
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
        if (!Files.readAttributes(file, BasicFileAttributes.class).isOther()) {
            return readLimited(file);
        }
        synchronized (PIPED) {
            byte[] content = PIPED.get(file);
            if (content == null) {
                content = readLimited(file);
                PIPED.put(file, content);
            }
            return content.clone();
        }
    }

    private static byte[] readLimited(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a directory, not a PEM file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(MAX_FILE_BYTES + 1);
            if (content.length > MAX_FILE_BYTES) {
                throw new IOException(file + " is larger than 1 MiB, too large for a PEM key or certificate file");
            }
            return content;
        }
    }

    /** Builds a context for the JDK's HTTPS client and server. */
    static SSLContext jdkContext(Path ca, Path certificate, Path key) throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                ClientIdentity.read(certificate, key).keyManagers(),
                Trust.only(caCertificates(ca)).managers(),
                null);
        return context;
    }
}
