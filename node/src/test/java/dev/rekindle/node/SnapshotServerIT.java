package dev.rekindle.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.TlsFiles;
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
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class SnapshotServerIT {
    /** etcd's clients keep connecting to the port, and etcd cannot start until it is free. */
    @Test
    @Timeout(120)
    void servesOnlyMembersAndEndsDespiteAnUnfinishedRequest(@TempDir Path directory) throws Exception {
        TestCa ca = TestCa.create("ca");
        Path trusted = ca.write(directory);
        TestCa.PemPair member = ca.issue(directory, "member", TestCa.Validity.now());
        TestCa.PemPair stranger = TestCa.create("ca").issue(directory, "stranger", TestCa.Validity.now());
        var tls = new TlsFiles(
                Optional.of(trusted), Optional.of(member.certificate()), Optional.of(member.key()), Optional.empty());
        var ticket = new JoinTicket("token", "0".repeat(64), 4, 2, 1, Peer.parse("a=https://a:2380"));

        try (LoopbackPort port = LoopbackPort.reserve();
                var unfinished = new Socket()) {
            try (var _ = new SnapshotServer(
                    Endpoint.parse(port.toString(), Endpoint.Scheme.HTTPS),
                    tls,
                    ticket,
                    () -> new ByteArrayInputStream("data".getBytes(StandardCharsets.UTF_8)))) {
                unfinished.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port.number()));
                unfinished.getOutputStream().write(0x16);

                assertThat(download(port, member.trusting(trusted))).isEqualTo("data");
                assertThatThrownBy(() -> download(port, stranger.trusting(trusted)))
                        .isInstanceOf(IOException.class);
            }
            assertThatThrownBy(() -> download(port, member.trusting(trusted))).isInstanceOf(ConnectException.class);
        }
    }

    private static String download(LoopbackPort port, SSLContext tls) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newBuilder().sslContext(tls).build()) {
            return client.send(
                            HttpRequest.newBuilder(URI.create("https://" + port + "/rekindle/snapshot"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }
}
