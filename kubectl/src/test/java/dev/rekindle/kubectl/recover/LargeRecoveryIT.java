package dev.rekindle.kubectl.recover;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.KvOperation;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.Minio;
import dev.rekindle.testing.store.S3Server;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the packaged plugin, which recovers one object from a snapshot of 2 GB in MinIO, and writes {@code target/large-recovery.txt}.
 * {@code REKINDLE_TEST_KEYS} changes the size, and {@code REKINDLE_TEST_PREFIX} names an existing installation.
 */
@Tag("soak")
@ApiServer
class LargeRecoveryIT {
    private static final int KEYS = Integer.parseInt(System.getenv().getOrDefault("REKINDLE_TEST_KEYS", "1000000"));
    private static final Duration TIMEOUT = Duration.ofMinutes(20);

    /** Two rows fill a page. */
    private static final int VALUE_BYTES = 1_700;

    @TempDir
    Path directory;

    @Test
    void recoversOneObjectIn256MiB(KubernetesApi api, TestNamespace namespace) throws Exception {
        Path bin = install().resolve("bin");
        var wanted = api.client()
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName("wanted")
                        .withNamespace(namespace.name())
                        .endMetadata()
                        .addToData("a", "b")
                        .build());
        wanted.create();
        S3Server minio = Minio.shared();
        minio.createBucket("large-recovery");
        String url = "s3://large-recovery/?endpoint=" + minio.endpoint() + "&access-key-file="
                + Files.writeString(directory.resolve("access"), minio.accessKey()) + "&secret-key-file="
                + Files.writeString(directory.resolve("secret"), minio.secretKey());
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6)
                .environment("ETCD_VERIFY", "")
                .flags(
                        "--quota-backend-bytes=8589934592",
                        "--unsafe-no-fsync",
                        "--snapshot-count=100",
                        "--snapshot-catchup-entries=100")
                .start()) {
            fill(etcd, api);
            Command.of(bin.resolve("rekindle"), "backup", "--endpoints", etcd.clientUrl(), "--to", url)
                    .within(TIMEOUT)
                    .run()
                    .orFail();
        }
        Path figures = Files.writeString(Path.of("target/large-recovery.txt"), "");
        Command recover = Command.of(
                        bin.resolve("kubectl-rekindle"),
                        "recover",
                        "configmaps/wanted",
                        "-n",
                        namespace.name(),
                        "--from",
                        url,
                        "--apply")
                .environment("KUBECONFIG", api.server().kubeconfig(api.admin()).toString())
                .under(List.of(
                        "/usr/bin/time",
                        "-ao",
                        figures.toAbsolutePath().toString(),
                        "-f",
                        "%M KiB peak RSS, %e s, %U + %S CPU s, " + KEYS + " keys"))
                .within(TIMEOUT);

        for (int round = 0; round < 3; round++) {
            wanted.delete();
            System.out.println(recover.run().orFail());
            assertThat(wanted.require().getData()).containsEntry("a", "b");
        }

        assertThat(Files.readAllLines(figures))
                .hasSize(3)
                .allSatisfy(line ->
                        assertThat(Long.parseLong(line.split(" ", 2)[0])).isLessThanOrEqualTo(256 << 10));
    }

    private Path install() {
        String given = System.getenv("REKINDLE_TEST_PREFIX");
        if (given != null) {
            return Path.of(given);
        }
        Command.of(Path.of("../hack/install"), "--prefix", directory.toString())
                .environment("REKINDLE_AS_BUILT", "1")
                .within(TIMEOUT)
                .run()
                .orFail();
        return directory;
    }

    /** Copies the API server's keys, and adds ConfigMaps of other namespaces, whose values are never parsed. */
    private void fill(EtcdProcess etcd, KubernetesApi api) throws IOException {
        Path small = directory.resolve("small.db");
        api.saveEtcd(small);
        try (SnapshotFile real = SnapshotFile.open(small);
                EtcdConnection connection = EtcdConnection.open(
                        Endpoint.ofUrl(etcd.clientUrl()).orElseThrow(), ConnectionOptions.DEFAULTS)) {
            for (var row : real.list(new byte[0])) {
                connection
                        .kv()
                        .put(
                                ByteString.copyFrom(row.key().asByteBuffer()),
                                ByteString.copyFrom(real.value(row).asByteBuffer()));
            }
            ByteString value = ByteString.copyFromUtf8("x".repeat(VALUE_BYTES));
            for (int first = 0; first < KEYS; first += 100) {
                connection
                        .kv()
                        .apply(IntStream.range(first, first + 100)
                                .<KvOperation>mapToObj(i -> new KvOperation.Put(
                                        ByteString.copyFromUtf8("/registry/configmaps/other-" + i % 1000 + "/map-" + i),
                                        value,
                                        0))
                                .toList());
            }
        }
    }
}
