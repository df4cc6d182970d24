package dev.rekindle.controller;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.testing.ExpectedKeyspace;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every resource of Rekindle is lost, and its definitions too; the store is still there, and the newest backup comes back with two commands. */
@ApiServer
@Slow
class LossOfEverythingIT {
    /** Other classes use the same API server. */
    @AfterEach
    void putBack(KubernetesApi api) {
        Leftovers.remove(api.client());
        InstalledCrds.install(api.client());
    }

    @Test
    void theNewestBackupIsRestoredWithTwoCommands(
            KubernetesApi api,
            TestNamespace namespace,
            @ObjectStore(StoreServer.MINIO) S3Bucket bucket,
            @TempDir Path files,
            @TempDir Path volume)
            throws IOException {
        try (var installation = Installation.of(api, namespace);
                RestoringStatefulSet set = RestoringStatefulSet.of(installation, volume)) {
            set.etcd().api().put("name", "rekindle");
            ExpectedKeyspace held = ExpectedKeyspace.observe(set.etcd());
            String newest = backedUpTwice(installation, bucket);
            set.etcd().api().put("name", "written after the backup");

            installation.loseEverything();
            installation.installAgain();

            try (var _ = RunningController.start(installation.controller(), Installation.SYSTEM)) {
                Instant begun = Instant.now();
                apply(installation, files.resolve("destination.yaml"), destination(bucket));
                apply(installation, files.resolve("restore.yaml"), """
                        apiVersion: rekindle.dev/v1alpha1
                        kind: EtcdRestore
                        metadata: {name: back, namespace: %1$s}
                        spec:
                          source: {latest: {cluster: %2$s, destination: {name: offsite}}}
                          target: {statefulSet: {name: %2$s}}
                          existingData: Archive
                        """.formatted(
                                namespace.name(), RestoringStatefulSet.NAME));
                EtcdRestore restored = new Workflows(installation).awaitRestore("back");
                System.out.printf(
                        "after the loss of all resources and definitions: the newest backup restored %d ms after the first of two commands%n",
                        Duration.between(begun, Instant.now()).toMillis());

                assertThat(requireNonNull(restored.getStatus().object()).key()).isEqualTo(newest);
                held.assertSameKeys(set.etcd().api());
                installation.await(EtcdBackup.class, "first", "found again", one -> one.getStatus() != null);
                installation.await(EtcdBackup.class, "second", "found again", one -> one.getStatus() != null);
                installation.delete(EtcdRestore.class, "back");
                installation.kubectl("delete", "etcdbackupdestination", "offsite");
            }
        }
    }

    /** The key of the second. */
    private static String backedUpTwice(Installation installation, S3Bucket bucket) {
        try (var _ = RunningController.start(installation.controller(), Installation.SYSTEM)) {
            String store = installation.store(bucket);
            var job = new Workflows(installation);
            String spec = "source: {statefulSet: {name: " + RestoringStatefulSet.NAME + "}}\ndestination: {name: "
                    + store + "}\n";
            installation.backup("first", spec);
            job.awaitBackup("first");
            installation.backup("second", spec);
            return requireNonNull(job.awaitBackup("second").getStatus().object())
                    .key();
        }
    }

    private static void apply(Installation installation, Path file, String yaml) throws IOException {
        Files.writeString(file, yaml);
        installation.kubectl("apply", "-f", file.toString());
    }

    private static String destination(S3Bucket bucket) {
        return """
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupDestination
                metadata: {name: offsite}
                spec:
                  namespaces: {from: All}
                  discovery: {interval: 1h}
                  s3:
                    bucket: %s
                    prefix: production/
                    endpoint: %s
                    plainHttp: Allowed
                    privateNetworks: Allowed
                    credentials: {from: Secret, secret: {name: store-keys}}
                """.formatted(bucket.name(), bucket.server().endpoint());
    }
}
