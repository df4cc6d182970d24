package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.SimulatedStatefulSet.Owner;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs many backups and restores at once, within the Deployment's memory limit, and prints the cost. */
@Tag("soak")
@ApiServer(audit = ApiServer.Audit.SERVICE_ACCOUNTS)
class ScaleIT {
    private static final int BACKUPS = 500;
    private static final int RESTORES = 50;
    private static final int ETCDS = 5;
    private static final Duration IDLE = Duration.ofMinutes(2);

    private final List<AutoCloseable> open = new ArrayList<>();

    @Test
    void completesAll(KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket)
            throws Exception {
        try (Installation installation = Installation.of(api, namespace);
                ControllerProcess controller = ControllerProcess.start(
                        api, api.serviceAccount(Installation.SYSTEM, "rekindle-controller"), Installation.SYSTEM)) {
            String destination = installation.store(bucket);
            List<EtcdProcess> etcds = etcds();
            List<SimulatedStatefulSet> sets = sets(installation);

            Cost backups = Cost.of(api, controller, () -> {
                IntStream.range(0, BACKUPS)
                        .forEach(i -> installation.backup("b-" + i, """
                                source: {endpoints: {name: edge-%d, urls: ["%s"], discovery: NamedOnly}}
                                destination: {name: %s}
                                """.formatted(
                                        i % ETCDS, etcds.get(i % ETCDS).clientUrl(), destination)));
                Cost.await(BACKUPS + " backups to be over", () -> backups(installation, null) == BACKUPS);
            });
            assertThat(backups(installation, BackupPhase.COMPLETED)).isEqualTo(BACKUPS);
            backups.print(BACKUPS + " EtcdBackups", BACKUPS);

            Cost restores = Cost.of(api, controller, () -> {
                sets.forEach(set -> installation.restore(
                        "r-" + set.name(),
                        Workflows.inPlace("{backup: {name: b-0}}", set, "") + "foreignCluster: Allow\n"));
                Cost.await(RESTORES + " restores to be over", () -> restores(installation, null) == RESTORES);
            });
            assertThat(restores(installation, RestorePhase.COMPLETED)).isEqualTo(RESTORES);
            restores.print(RESTORES + " EtcdRestores", RESTORES);

            Instant end = Instant.now().plus(IDLE);
            Cost idle = Cost.of(
                    api,
                    controller,
                    () -> Await.pollSlowly(
                            "some idle time",
                            IDLE.multipliedBy(2),
                            () -> Instant.now().isAfter(end)));
            idle.print("idle for 2 min", 1);

            assertThat(idle.peakBytes()).isLessThan(Cost.MEMORY_LIMIT);
        } finally {
            for (AutoCloseable one : open.reversed()) {
                one.close();
            }
        }
    }

    private List<EtcdProcess> etcds() {
        return IntStream.range(0, ETCDS).mapToObj(i -> etcd("edge" + i + "-0")).toList();
    }

    /** All hold the same, so that one backup is as good as another. */
    private EtcdProcess etcd(String member) {
        EtcdProcess etcd = opened(EtcdProcess.of(EtcdVersion.V3_6)
                .plan(MemberPlan.loopback(member))
                .start());
        etcd.api().put("name", "rekindle");
        return etcd;
    }

    private List<SimulatedStatefulSet> sets(Installation installation) {
        return IntStream.range(0, RESTORES)
                .mapToObj(i -> opened(SimulatedStatefulSet.of(installation, etcd("etcd" + i + "-0"), Owner.NONE)))
                .toList();
    }

    private <T extends AutoCloseable> T opened(T one) {
        open.add(one);
        return one;
    }

    private static long backups(Installation installation, @Nullable BackupPhase phase) {
        return installation
                .admin()
                .resources(EtcdBackup.class)
                .inNamespace(installation.namespace())
                .list()
                .getItems()
                .stream()
                .filter(one -> one.getStatus() != null
                        && Boolean.TRUE.equals(one.getStatus().terminal())
                        && (phase == null || one.getStatus().phase() == phase))
                .count();
    }

    private static long restores(Installation installation, @Nullable RestorePhase phase) {
        return installation
                .admin()
                .resources(EtcdRestore.class)
                .inNamespace(installation.namespace())
                .list()
                .getItems()
                .stream()
                .filter(one -> Workflows.isTerminal(one)
                        && (phase == null || one.getStatus().phase() == phase))
                .count();
    }
}
