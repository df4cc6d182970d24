package dev.rekindle.controller.restore.source;

import static dev.rekindle.controller.restore.source.RevisionHistory.MARGIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RevisionBump;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.restore.source.ChosenSnapshot.SnapshotOrigin;
import dev.rekindle.controller.restore.source.RevisionHistory.BackupRevision;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Clients must never see the revision decrease, whatever was restored before. */
class RevisionHistoryTest {
    private static final EtcdRestore RESTORE = restore("now", "prod", "");
    private static final Optional<SnapshotOrigin> ORIGIN =
            Optional.of(new SnapshotOrigin(Optional.of("team-a"), Optional.of("prod"), "cafe", Optional.empty()));

    @Test
    void findsHighestRevisionByNameOrClusterId() {
        List<EtcdBackup> backups = List.of(
                backup("prod", "cafe", 100),
                backup("prod", "beef", 900),
                backup("old-name", "cafe", 700),
                backup("other", "f00d", 5000));

        assertThat(highest(Optional.empty(), backups, RESTORE)).hasValue(900);
        assertThat(history("target", Optional.empty(), backups, RESTORE).highest(Optional.empty(), Optional.empty()))
                .isEmpty();
    }

    @Test
    void includesEarlierRestores() {
        EtcdRestore earlier = restore("earlier", "prod", "status: {aftermath: {revision: 1000000100}}");
        EtcdRestore elsewhere = restore("elsewhere", "other", "status: {aftermath: {revision: 7000000000}}");

        assertThat(highest(Optional.empty(), List.of(backup("prod", "cafe", 100)), earlier, elsewhere, RESTORE))
                .hasValue(1_000_000_100);
    }

    /** Verification failed without a rollback, so clients write to the etcd, and it has no backup yet. */
    @Test
    void includesUnverifiedRestore() {
        String status = "status: {%s snapshot: {revision: 90, compactRevision: 95}, aftermath: {revisionBump: 1000}}";

        assertThat(highest(Optional.empty(), List.of(), restore("failed", "prod", status.formatted("token: t,"))))
                .hasValue(1095);
        assertThat(highest(Optional.empty(), List.of(), restore("dry", "prod", status.formatted(""))))
                .as("a dry run")
                .isEmpty();
    }

    /** A manually restored etcd is ahead of every backup. */
    @Test
    void includesRunningEtcd() {
        var living = Optional.of(new EtcdState("beef", 2_000_000_050));

        assertThat(highest(living, List.of(backup("prod", "cafe", 100)), RESTORE))
                .hasValue(2_000_000_050);
    }

    /** After a total loss only manifests remain. A forged one must not exhaust etcd's revision range. */
    @Test
    void capsRevisionOfDiscoveredManifest() throws Exception {
        assertThat(highest(discovered("Completed", "Skipped", 9000))).hasValue(9000);
        assertThat(highest(discovered("Failed", "Passed", 9000)))
                .as("it is not what its manifest says")
                .isEmpty();
        assertThat(highest(discovered("Completed", "Passed", 9000)))
                .as("not what the manifest says of the cluster")
                .hasValue(9000);

        OptionalLong claimed = highest(discovered("Completed", "Skipped", Long.MAX_VALUE));
        assertThat(claimed).hasValue(RevisionHistory.MAX_UNVERIFIED_REVISION);
        assertThat(RevisionHistory.bump(new RevisionBump(RevisionBump.Mode.AUTO, null), 100, claimed))
                .isPositive();
    }

    @Test
    void rejectsOverflowingBump() {
        var auto = new RevisionBump(RevisionBump.Mode.AUTO, null);

        assertThatThrownBy(() -> RevisionHistory.bump(auto, 100, OptionalLong.of(Long.MAX_VALUE)))
                .isInstanceOfSatisfying(ProblemException.class, problem -> {
                    assertThat(problem.reason()).isEqualTo(Reason.REVISION_MISMATCH);
                    assertThat(problem.userMessage()).contains("cannot be raised", "9223372036854775807");
                });
        assertThatThrownBy(() -> RevisionHistory.bump(auto, Long.MAX_VALUE - 5, OptionalLong.empty()))
                .isInstanceOf(ProblemException.class);
    }

    @Test
    void bumpsPastHighestKnownRevision() throws Exception {
        var auto = new RevisionBump(RevisionBump.Mode.AUTO, null);

        assertThat(RevisionHistory.bump(auto, 100, OptionalLong.empty())).isEqualTo(MARGIN);
        assertThat(RevisionHistory.bump(auto, 100, OptionalLong.of(100))).isEqualTo(MARGIN);
        assertThat(RevisionHistory.bump(auto, 100, OptionalLong.of(1_000_000_100)))
                .isEqualTo(1_000_000_000 + MARGIN);
    }

    @Test
    void honoursFixedAndNoneModes() throws Exception {
        assertThat(RevisionHistory.bump(new RevisionBump(RevisionBump.Mode.FIXED, 7L), 1, OptionalLong.of(99)))
                .isEqualTo(7);
        assertThat(RevisionHistory.bump(new RevisionBump(RevisionBump.Mode.NONE, null), 1, OptionalLong.of(99)))
                .isZero();
    }

    private static OptionalLong highest(EtcdBackup backup) {
        return highest(Optional.empty(), List.of(backup), RESTORE);
    }

    private static OptionalLong highest(Optional<EtcdState> living, List<EtcdBackup> backups, EtcdRestore... restores) {
        return history("prod", living, backups, restores).highest(ORIGIN, Optional.empty());
    }

    private static RevisionHistory history(
            String target, Optional<EtcdState> living, List<EtcdBackup> backups, EtcdRestore... restores) {
        return new RevisionHistory(
                target,
                living,
                backups.stream()
                        .flatMap(backup -> BackupRevision.of(backup).stream())
                        .toList(),
                List.of(restores));
    }

    private static EtcdBackup discovered(String phase, String structure, long revision) {
        return Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata: {name: b, namespace: team-a}
                status:
                  phase: %s
                  cluster: prod
                  discovered: {backupUid: u, time: '2026-11-27T00:00:00Z'}
                  verification: [{layer: Structure, result: %s}]
                  snapshot: {revision: %d}
                  source: {clusterId: cafe, memberId: aa, linearizableRevision: 70000}
                """.formatted(phase, structure, revision), EtcdBackup.class);
    }

    private static EtcdBackup backup(String cluster, String clusterId, long revision) {
        return Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata: {name: b, namespace: team-a}
                status:
                  cluster: %s
                  source: {clusterId: %s, memberId: aa, linearizableRevision: %d}
                """.formatted(cluster, clusterId, revision), EtcdBackup.class);
    }

    private static EtcdRestore restore(String name, String target, String status) {
        return Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdRestore
                metadata: {name: %s, namespace: team-a}
                spec: {source: {backup: {name: b}}, target: {etcdCluster: {name: %s}}}
                %s
                """.formatted(name, target, status), EtcdRestore.class);
    }
}
