package dev.rekindle.controller;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.BackupAttempt;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.controller.SimulatedStatefulSet.Owner;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** There is no leader election, so two controllers at once must do the work of one. */
@ApiServer
@Slow
class TwoControllersIT {
    private static final Duration SOON = Duration.ofMinutes(2);

    /** Allowed number of needless takeovers. */
    private static final int MISTAKEN = 2;

    private Installation installation;
    private EtcdProcess etcd;
    private Workflows job;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) {
        installation = Installation.of(api, namespace);
        job = new Workflows(installation);
        etcd = EtcdProcess.of(EtcdVersion.V3_6)
                .plan(MemberPlan.loopback("etcd-0"))
                .start();
        etcd.api().put("name", "rekindle");
    }

    @AfterEach
    void end() {
        installation.close();
        etcd.close();
    }

    @Test
    void bothAtOnceMakeOneBackupAndOneRestore(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        try (var _ = RunningController.start(installation.controller(), Installation.SYSTEM);
                var _ = RunningController.start(installation.controller(), Installation.SYSTEM);
                SimulatedStatefulSet set = SimulatedStatefulSet.of(installation, etcd, Owner.NONE);
                var history = History.begin(installation)) {
            String store = installation.store(bucket);
            EtcdBackup backup = job.backUp("nightly", "{statefulSet: {name: etcd}}", store);
            installation.restore(
                    "back", Workflows.inPlace("{backup: {name: nightly}}", set, "") + "backupBefore: Required\n");
            EtcdRestore restore = job.awaitRestore("back");

            List<BackupAttempt> attempts = requireNonNull(backup.getStatus()).attempts();
            assertThat(attempts.getLast().reason()).isNull();
            // On a busy machine one may take over from the other. The store's create-only write then decides.
            assertThat(attempts.subList(0, attempts.size() - 1))
                    .hasSizeLessThanOrEqualTo(MISTAKEN)
                    .allSatisfy(attempt -> assertThat(attempt.reason()).isIn("Interrupted", "CutOff"));
            var report = requireNonNull(requireNonNull(restore.getStatus()).backupBefore());
            String beforeName = requireNonNull(report.name());
            var before = keys(installation.await(EtcdBackup.class, beforeName, "to exist", _ -> true));
            var both = new HashSet<>(before);
            both.addAll(keys(backup));
            Await.until(
                    "the objects of the backup and of the one before the restore to be there alone",
                    SOON,
                    () -> Set.copyOf(keys(bucket)).equals(both),
                    () -> "; there are " + keys(bucket));
            history.assertOneRestore();
            installation.delete(EtcdRestore.class, "back");
            installation.delete(EtcdBackup.class, "nightly");
            assertThat(keys(bucket)).containsExactlyInAnyOrderElementsOf(before);
        }
    }

    /** Everything that was ever there of the restore. */
    private record History(
            Installation installation,
            ObjectHistory<RestoreInjection> orders,
            ObjectHistory<EtcdRestore> restores,
            ObjectHistory<StatefulSet> sets,
            ObjectHistory<Pod> pods)
            implements AutoCloseable {

        static History begin(Installation installation) {
            return new History(
                    installation,
                    ObjectHistory.of(installation, RestoreInjection.class),
                    ObjectHistory.of(installation, EtcdRestore.class),
                    ObjectHistory.of(installation, StatefulSet.class),
                    ObjectHistory.of(installation, Pod.class));
        }

        private Set<String> tokens() {
            var tokens = restores.values(restore -> Optional.ofNullable(restore.getStatus())
                    .map(EtcdRestoreStatus::token)
                    .orElse(""));
            tokens.remove("");
            return tokens;
        }

        private Set<String> locks() {
            var locks = sets.values(set -> Optional.ofNullable(set.getMetadata().getAnnotations())
                    .map(all -> all.get("rekindle.dev/restore-lock"))
                    .orElse(""));
            locks.remove("");
            return locks;
        }

        /** Returns etcd's pods, without trial pods. */
        private Set<String> members() {
            var members = pods.values(pod -> pod.getMetadata().getLabels().containsValue("rekindle-trial")
                    ? ""
                    : pod.getMetadata().getUid());
            members.remove("");
            return members;
        }

        /** One token, one order, one lock, one pod beside the old one; and nothing of them is left. */
        void assertOneRestore() {
            Await.until(
                    "the watches to have told of everything",
                    SOON,
                    () -> !tokens().isEmpty()
                            && !orders.uids().isEmpty()
                            && !locks().isEmpty()
                            && members().size() > 1);
            Set<String> tokens = tokens();
            Set<String> locks = locks();
            assertThat(tokens).hasSize(1);
            assertThat(orders.uids()).hasSize(1);
            assertThat(locks)
                    .hasSize(1)
                    .allMatch(lock -> lock.contains(tokens.iterator().next()));
            assertThat(members()).hasSize(2);
            assertThat(installation.find(RestoreInjection.class, "back")).isEmpty();
            assertThat(installation.find(Secret.class, "back-ticket")).isEmpty();
            assertThat(installation
                            .find(StatefulSet.class, "etcd")
                            .orElseThrow()
                            .getMetadata()
                            .getAnnotations())
                    .satisfiesAnyOf(
                            all -> assertThat(all).isNull(),
                            all -> assertThat(all).doesNotContainKey("rekindle.dev/restore-lock"));
        }

        @Override
        public void close() {
            orders.close();
            restores.close();
            sets.close();
            pods.close();
        }
    }

    private static List<String> keys(EtcdBackup backup) {
        var object = requireNonNull(requireNonNull(backup.getStatus()).object());
        return List.of("production/" + object.key(), "production/" + object.manifestKey());
    }

    private static List<String> keys(S3Bucket bucket) {
        return bucket.server().requests().keys(bucket.name()).stream()
                .filter(key -> !key.contains("rekindle-probe-"))
                .collect(Collectors.toList());
    }
}
