package dev.rekindle.testing;

import dev.rekindle.testing.TestCa.PemPair;
import dev.rekindle.testing.TestCa.Validity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLContext;

/**
 * Valid and invalid TLS certificates for a cluster and its clients, as PEM files.
 *
 * @param ca the CA of {@code server}, {@code client} and both expired certificates
 * @param server for client and peer connections
 * @param client has the common name {@code root}, which etcd uses as the user
 * @param untrustedCa an unrelated CA
 * @param untrustedClient signed by the unrelated CA
 */
public record TestCertificates(
        Path ca,
        PemPair server,
        PemPair client,
        PemPair expiredServer,
        PemPair expiredClient,
        Path untrustedCa,
        PemPair untrustedClient) {

    /** Creates a new set in {@code directory}. */
    public static TestCertificates create(Path directory) {
        TestCa ca = TestCa.create("ca");
        TestCa stranger = TestCa.create("strange-ca");
        Path expired = subdirectory(directory, "expired");
        Path strange = subdirectory(directory, "strange");
        return new TestCertificates(
                ca.write(directory),
                ca.issue(directory, "server", Validity.now()),
                ca.issue(directory, "root", Validity.now()),
                ca.issue(expired, "server", Validity.expired()),
                ca.issue(expired, "root", Validity.expired()),
                stranger.write(directory),
                stranger.issue(strange, "root", Validity.now()));
    }

    /** Returns a set whose members present the expired certificate. */
    public TestCertificates withExpiredServer() {
        return new TestCertificates(
                ca, expiredServer, client, expiredServer, expiredClient, untrustedCa, untrustedClient);
    }

    /** Returns etcd's flags for mutual TLS with clients and peers. */
    public List<String> serverFlags() {
        return List.of(
                "--cert-file=" + server.certificate(),
                "--key-file=" + server.key(),
                "--trusted-ca-file=" + ca,
                "--client-cert-auth",
                "--peer-cert-file=" + server.certificate(),
                "--peer-key-file=" + server.key(),
                "--peer-trusted-ca-file=" + ca,
                "--peer-client-cert-auth");
    }

    /** Returns a context that trusts the CA and presents the client certificate. */
    public SSLContext clientContext() {
        return client.trusting(ca);
    }

    private static Path subdirectory(Path parent, String name) {
        try {
            return Files.createDirectories(parent.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
