package dev.rekindle.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.etcd.Endpoint;
import dev.rekindle.node.controlplane.LocalEtcd;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.snapshot.EtcdFlags;
import dev.rekindle.testing.LoopbackPort;
import dev.rekindle.testing.TestCa;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class SnapshotServerIT {
    private static final String SNAPSHOT = "/rekindle/snapshot";

    @AutoClose
    private final LoopbackPort port = LoopbackPort.reserve();

    private final TestCa ca = TestCa.create("ca");
    private final Path directory;
    private final Path trusted;
    private final TestCa.PemPair member;

    SnapshotServerIT(@TempDir Path directory) {
        this.directory = directory;
        trusted = ca.write(directory);
        member = issue("member", "a.etcd.example");
    }

    /** etcd's clients keep connecting to the port, and etcd cannot start until it is free. */
    @Test
    void servesOnlyMembersAndEndsDespiteAnUnfinishedRequest() throws Exception {
        TestCa.PemPair stranger = TestCa.create("ca").issue(directory, "stranger", TestCa.Validity.now());

        try (var unfinished = new Socket()) {
            try (var _ = serve()) {
                unfinished.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port.number()));
                unfinished.getOutputStream().write(0x16);

                assertThat(get(SNAPSHOT, member).body()).isEqualTo("data");
                assertThatThrownBy(() -> get(SNAPSHOT, stranger)).isInstanceOf(IOException.class);
            }
            assertThatThrownBy(() -> get(SNAPSHOT, member)).isInstanceOf(ConnectException.class);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --name=a                                      | 192.0.2.2      | 200 | 200
            --name=a                                      | *.etcd.example | 200 | 200
            --name=a                                      | *.example      | 200 | 403
            --name=a                                      | 192.0.2.3      | 200 | 403
            --peer-cert-allowed-cn=member,other           | 192.0.2.2      | 200 | 200
            --peer-cert-allowed-cn=member                 | 192.0.2.2      | 403 | 403
            --peer-cert-allowed-hostname=b.etcd.example   | *.etcd.example | 200 | 200
            --peer-cert-allowed-hostname=a.etcd.example   | 192.0.2.2      | 403 | 403
            """)
    void checksAnotherCertificateOfTheCa(String flag, String name, int ticket, int snapshot) throws Exception {
        TestCa.PemPair other = issue("other", name);

        try (var _ = serve(flag)) {
            assertThat(get(SnapshotServer.TICKET_PATH, other).statusCode()).isEqualTo(ticket);
            assertThat(get(SNAPSHOT, other).statusCode()).isEqualTo(snapshot);
        }
    }

    @Test
    void refusesARevokedMemberAndAllWithoutTheList() throws Exception {
        TestCa.PemPair revoked = issue("revoked", "192.0.2.2");
        ca.revoke(revoked, directory.resolve("peers.crl"));

        try (var _ = serve("--peer-crl-file=/peers.crl")) {
            assertThat(get(SNAPSHOT, member).body()).isEqualTo("data");
            assertThat(get(SNAPSHOT, revoked).statusCode()).isEqualTo(403);
            Files.delete(directory.resolve("peers.crl"));
            assertThat(get(SNAPSHOT, member).statusCode()).isEqualTo(403);
        }
    }

    private TestCa.PemPair issue(String commonName, String host) {
        return ca.issue(directory, TestCa.Subject.of(commonName).at(List.of(host)), TestCa.Validity.now());
    }

    private SnapshotServer serve(String... flags) throws IOException {
        var command = new ArrayList<>(List.of(
                "etcd",
                "--peer-trusted-ca-file=/ca.crt",
                "--peer-cert-file=/member.crt",
                "--peer-key-file=/member.key"));
        command.addAll(List.of(flags));
        var etcd = new LocalEtcd(new NodeRoot(directory), new EtcdFlags(command, Map.of()), Map.of(), Optional.empty());
        // The members' hosts are only compared with the certificates.
        List<Peer> members = Peer.parse("a=https://a.etcd.example:2380,b=https://192.0.2.2:2380");
        return new SnapshotServer(
                Endpoint.parse(port.toString(), Endpoint.Scheme.HTTPS),
                etcd,
                new JoinTicket("token", "0".repeat(64), 4, 2, 1, members),
                () -> new ByteArrayInputStream("data".getBytes(StandardCharsets.UTF_8)));
    }

    private HttpResponse<String> get(String path, TestCa.PemPair identity) throws IOException, InterruptedException {
        try (HttpClient client =
                HttpClient.newBuilder().sslContext(identity.trusting(trusted)).build()) {
            return client.send(
                    HttpRequest.newBuilder(URI.create("https://" + port + path)).build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }
}
