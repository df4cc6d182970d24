package dev.rekindle.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.testing.TestCa;
import dev.rekindle.testing.TestCa.PemPair;
import dev.rekindle.testing.TestCa.Subject;
import dev.rekindle.testing.TestCa.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests PEM file layouts and their error messages, without connecting. */
class TlsTest {
    private static final Endpoint ETCD = Endpoint.parse("https://127.0.0.1:2379", Endpoint.Scheme.HTTPS);

    @TempDir
    private Path directory = Path.of("");

    private final TestCa authority = TestCa.create("etcd-ca");
    private Path trusted = Path.of("");
    private PemPair client = new PemPair(trusted, trusted);

    @BeforeEach
    void issue() {
        trusted = authority.write(directory);
        client = authority.issue(directory, "client", Validity.now());
    }

    @ParameterizedTest
    @ValueSource(strings = {"%k%c%a", "%a%k%c", "\uFEFF%c%k", "Bag Attributes\n    friendlyName: x\n%c\n%k"})
    void readsCombinedPemFile(String order) throws IOException {
        String text = order.replace("%k", Files.readString(client.key()))
                .replace("%c", Files.readString(client.certificate()))
                .replace("%a", Files.readString(trusted));
        Path all = Files.writeString(directory.resolve("all.pem"), text.replace("\n", "\r\n"));

        assertThatCode(() -> Tls.context(ETCD, ETCD.tlsName(), files(trusted, all, all)))
                .doesNotThrowAnyException();
    }

    @Test
    void reportsWrongFiles() {
        PemPair other = authority.issue(directory, "other", Validity.now());

        assertRefused(files(trusted, client.certificate(), other.key()), "other", "client", "matching pair");
        assertRefused(
                files(trusted, client.key(), client.certificate()),
                client.key() + " contains a private key instead of",
                "--cert");
        assertRefused(
                files(client.key(), client.certificate(), client.key()),
                "contains a private key instead of",
                "--cacert");
    }

    /** A member may use a separate client CA, so this hint appears only after a rejection. */
    @Test
    void hintsAtClientCertificateOfAnotherCa() {
        Path strange = TestCa.create("other-ca").write(directory.resolve("."));

        assertThat(Tls.caHint(files(strange, client.certificate(), client.key())))
                .hasValueSatisfying(doubt -> assertThat(doubt).contains("etcd-ca", "other-ca"));
        assertThat(Tls.caHint(files(trusted, client.certificate(), client.key())))
                .isEmpty();
        assertThat(Tls.caHint(TlsFiles.trusting(client.certificate())))
                .hasValueSatisfying(doubt -> assertThat(doubt).endsWith("CN=client, which is not a CA"));
    }

    @Test
    void verifiesHostNameWithUnderscore() throws Exception {
        X509Certificate[] member = {
            certificate(authority.issue(directory, Subject.of("m").at(List.of("etcd_1", "*.my_net")), Validity.now()))
        };
        Optional<List<X509Certificate>> trust = Optional.of(List.of(authority.certificate()));

        ServerTrust.of("etcd_1", trust).checkServerTrusted(member, "UNKNOWN");
        ServerTrust.of("a.my_net", trust).checkServerTrusted(member, "UNKNOWN");
        assertThatThrownBy(() -> ServerTrust.of("etcd_2", trust).checkServerTrusted(member, "UNKNOWN"))
                .isInstanceOf(CertificateException.class)
                .hasMessageContaining("not etcd_2");
        assertThatThrownBy(() -> ServerTrust.of("etcd_1", Optional.empty()).checkServerTrusted(member, "UNKNOWN"))
                .isInstanceOf(CertificateException.class);
    }

    @Test
    void checksChainAndNameOfCertificateWithoutSignatureUsage() throws Exception {
        X509Certificate[] odd = issued(Validity.now(), TestCa.Usage.WITHOUT_SIGNATURE);

        check("127.0.0.1", authority, odd);
        check("[::1]", authority, odd);
        assertThatThrownBy(() -> check("127.0.0.2", authority, odd)).hasMessageContaining("not 127.0.0.2");
        assertThatThrownBy(() -> check("localhost", TestCa.create("etcd-ca"), odd))
                .hasMessageContaining("PKIX path");
        assertThatThrownBy(
                        () -> check("localhost", authority, issued(Validity.expired(), TestCa.Usage.WITHOUT_SIGNATURE)))
                .hasRootCauseInstanceOf(CertificateExpiredException.class);
        assertThatThrownBy(() -> check("localhost", authority, issued(Validity.now(), TestCa.Usage.CLIENT)))
                .hasMessageContaining("lacks serverAuth");
    }

    private X509Certificate[] issued(Validity validity, TestCa.Usage usage) throws Exception {
        return new X509Certificate[] {certificate(authority.issue(directory, Subject.of("m"), validity, usage))};
    }

    private static void check(String host, TestCa trusted, X509Certificate[] chain) throws Exception {
        ServerTrust.of(host, Optional.of(List.of(trusted.certificate()))).checkServerTrusted(chain, "UNKNOWN");
    }

    private static X509Certificate certificate(PemPair pair) throws IOException, CertificateException {
        return Tls.certificates(pair.certificate(), "a certificate").getFirst();
    }

    private static TlsFiles files(Path authority, Path certificate, Path key) {
        return new TlsFiles(Optional.of(authority), Optional.of(certificate), Optional.of(key), Optional.empty());
    }

    private static void assertRefused(TlsFiles files, String... said) {
        assertThatThrownBy(() -> Tls.context(ETCD, ETCD.tlsName(), files))
                .isInstanceOf(EtcdException.class)
                .message()
                .contains(said);
    }
}
