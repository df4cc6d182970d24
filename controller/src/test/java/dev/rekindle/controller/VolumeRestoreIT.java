package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.controller.restore.steps.InstalledApi;
import dev.rekindle.controller.volume.SimulatedVolumeServer;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.ExpectedKeyspace;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests backup, restore and deletion with a volume destination. */
@ApiServer
@Slow
class VolumeRestoreIT {
    private static final Duration SOON = Duration.ofMinutes(3);

    private static SimulatedVolumeServer keeper;
    private static ApiFixture installed;
    private static RunningController controller;
    private static EtcdProcess etcd;

    @TempDir
    private Path work;

    private ApiFixture site;
    private RestoreTickets tickets;
    private String destination;

    @BeforeAll
    static void install(KubernetesApi api, TestNamespace namespace, @TempDir Path node) {
        InstalledApi.complete(api, namespace);
        installed = ApiFixture.of(api, namespace);
        keeper = SimulatedVolumeServer.below(node);
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        for (int i = 0; i < 200; i++) {
            etcd.api().put("key-" + i, "value");
        }
        controller = RunningController.start(
                api, namespace.name(), RunningController.Options.DEFAULT.withPods(keeper.pods()));
    }

    @AfterAll
    static void uninstall() {
        controller.close();
        installed.close();
        etcd.close();
        keeper.close();
    }

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace) {
        InstalledApi.complete(api, namespace);
        site = installed.beside(namespace);
        tickets = RestoreTickets.of(site, () -> "");
        destination = site.volume("etcd-backups");
    }

    @AfterEach
    void end() {
        tickets.cancelAll();
        site.close();
        keeper.stop();
    }

    @Core
    @Test
    void aPodRestoresFromAVolumeThatItDoesNotMount() throws IOException {
        serve();
        StoredObjectReport stored = tickets.backup(destination, etcd);
        ExpectedKeyspace expected = ExpectedKeyspace.observe(etcd);

        tickets.restore("back", "{backup: {name: nightly}}");

        Map<String, String> ticket = tickets.ticket("back");
        RestoreTickets.boots(Files.createDirectory(work.resolve("member")), ticket, expected);
        assertThat(files()).contains("production/" + stored.key(), "production/" + stored.manifestKey());
        assertThat(ticket.get("ca")).contains("BEGIN CERTIFICATE").doesNotContain("PRIVATE KEY");
        assertThat(ticket).doesNotContainKey("request-secret");
    }

    /** etcd 3.4 drops the deletion's row, so the snapshot has no rows although keys were written. */
    @Test
    void warnsOfEtcdWithoutKeysButRestoresOneWhoseKeysWereDeleted() throws IOException {
        serve();
        try (EtcdProcess old = EtcdProcess.of(EtcdVersion.V3_4).start()) {
            site.backup("empty", destination, old.clientUrl());
            assertThat(site.awaitEnd("empty").message()).contains("warning: the snapshot has no keys");
            old.api().put("deleted", "value");
            old.api().delete("deleted");
            old.api().compact(3);
            tickets.backup(destination, old);

            tickets.restore("back", "{backup: {name: nightly}}");

            Map<String, String> ticket = tickets.ticket("back");
            try (var plan = ClusterPlan.loopback(1)) {
                new LocalizeRun(Files.createDirectory(work.resolve("member")), plan)
                        .run(ticket)
                        .orFail();
            }
        }
    }

    @Test
    void aVolumeThatIsNotServedYetIsWaitedFor() throws IOException {
        site.backup("nightly", destination, etcd.clientUrl(), "maxAttempts: 10");
        EtcdBackupStatus waiting = site.await(
                "nightly",
                "tried",
                now -> !now.attempts().isEmpty() && now.attempts().getFirst().reason() != null);
        assertThat(waiting.attempts().getFirst().reason()).isIn("DestinationNotReady", "StoreUnavailable");

        serve();

        assertThat(site.awaitEnd("nightly").phase()).isEqualTo(BackupPhase.COMPLETED);
        keeper.stop();
        site.backup("meanwhile", destination, etcd.clientUrl(), "maxAttempts: 10");
        serve();
        assertThat(site.awaitEnd("meanwhile").phase()).isEqualTo(BackupPhase.COMPLETED);
    }

    @Test
    void deletesObjectWithResource() {
        serve();
        site.backup("nightly", destination, etcd.clientUrl(), "deletionPolicy: Delete");
        site.awaitEnd("nightly");
        awaitFiles(2);

        site.client()
                .resources(EtcdBackup.class)
                .inNamespace(site.namespace())
                .withName("nightly")
                .delete();

        site.awaitGone("nightly", SOON);
        awaitFiles(0);
    }

    private void serve() {
        keeper.serve(site.client(), installed.namespace(), destination, "production/");
    }

    private void awaitFiles(int count) {
        Await.until(count + " files", SOON, () -> files().size() == count, () -> "; there are " + files());
    }

    /** Ignores the temporary files of probes. */
    private List<String> files() {
        var found = new ArrayList<String>();
        try {
            Files.walkFileTree(keeper.volume(), new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    found.add(keeper.volume().relativize(file).toString());
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException gone) {
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        found.removeIf(file -> !file.startsWith("production/" + site.namespace() + "/"));
        return found;
    }
}
