package dev.rekindle.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.etcd.Endpoint;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Etcdctl;
import dev.rekindle.testing.LoopbackPort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests etcd's grpc-proxy, which lists itself as the only member, without an ID. */
class GrpcProxyIT {
    @Test
    void savesThroughAProxyThatAdvertisesItself(@TempDir Path directory) throws IOException {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
                LoopbackPort port = LoopbackPort.reserve()) {
            etcd.api().put("greeting", "hello");
            String address = "127.0.0.1:" + port.number();
            Command proxy = Command.of(
                    EtcdVersion.V3_6.binaries().etcd(),
                    "grpc-proxy",
                    "start",
                    "--endpoints=" + etcd.clientUrl(),
                    "--listen-addr=" + address,
                    "--advertise-client-url=" + address);
            try (var running = proxy.start()) {
                Await.until(
                        "the proxy to answer",
                        Duration.ofMinutes(1),
                        () -> Etcdctl.of(EtcdVersion.V3_6)
                                        .endpoints(address)
                                        .run("get", "greeting")
                                        .exit()
                                == 0,
                        running::output);

                SavedSnapshot saved = new SnapshotSave(BackupListener.SILENT, InstantSource.system())
                        .run(new SnapshotSaveRequest(
                                List.of(Endpoint.parse(address, Endpoint.Scheme.HTTP)),
                                SnapshotSaveIT.PATIENT,
                                directory.resolve("saved.db"),
                                BackupOptions.DEFAULTS,
                                "test"));

                assertThat(saved.backup().report().liveKeys()).hasValue(1);
                assertThat(saved.backup().manifest().source().comparison()).isEqualTo("agreed");
            }
        }
    }
}
