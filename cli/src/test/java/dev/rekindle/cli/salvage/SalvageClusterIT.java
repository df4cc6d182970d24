package dev.rekindle.cli.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.cli.CommandLineRun;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.EtcdMember;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three voters, whose logs differ. */
@Slow
class SalvageClusterIT {
    @TempDir
    private Path scratch;

    @ParameterizedTest
    @EnumSource
    void rollsTheBackupOfOneMemberForwardWithTheLogsOfOthers(EtcdVersion version) throws IOException {
        ClusterScene scene = ClusterScene.of(version);
        List<Path> data = scene.rejoined().withoutDatabases(scratch);
        Contents truth = scene.rejoined().truth();

        for (List<Path> majority : List.of(data, List.of(data.get(0), data.get(2)))) {
            SalvageRun.of(scratch, majority, "--from", scene.store())
                    .assertIs("exact", "backup")
                    .assertHas(truth);
        }
        // This log has the uncommitted entries, and then those that replace them.
        WalFile wal = WalFile.of(data.get(0));
        assertThat(wal.contains(ClusterScene.UNCOMMITTED)).isTrue();
        // Without the commit index after it, only a majority shows that the last write counts.
        wal.loseFrom(wal.entryWith("/0/burst1/2").end());
        Path copy = DataDirs.copy(data.get(0), scratch.resolve("copy"));
        for (List<Path> minority : List.of(List.of(data.get(0)), List.of(data.get(0), copy))) {
            SalvageRun result = SalvageRun.of(scratch, minority, "--from", scene.store());

            result.assertIs("unconfirmed", "backup").assertHas(truth).assertTrueTo(scene.history());
            assertThat(result.exactRevision())
                    .isBetween(scene.newLeader().truth().revision(), truth.revision() - 1);
        }
        for (Path dataDir : scene.rejoined().dataDirs()) {
            SalvageRun.diagnose(dataDir).orFail();
        }
    }

    @ParameterizedTest
    @EnumSource
    void dropsTheTailOfADeposedLeader(EtcdVersion version) throws IOException {
        ClusterScene scene = ClusterScene.of(version);
        List<Path> data = scene.newLeader().withoutDatabases(scratch);

        for (List<Path> majority :
                List.of(data, data.subList(0, 2), data.subList(0, 2).reversed())) {
            SalvageRun.of(scratch, majority)
                    .assertIs("exact", "empty")
                    .assertHas(scene.newLeader().truth());
        }
        SalvageRun alone = SalvageRun.of(scratch, data.get(0)).assertIs("unconfirmed", "empty");
        assertThat(alone.contents().keys()).containsKey(ClusterScene.UNCOMMITTED + 0);
        assertThat(alone.exactRevision()).isEqualTo(scene.deposed().truth().revision());
        alone.assertTrueTo(scene.history());
    }

    /** The deposed leader has entries with the indexes of the hole, but of another term. */
    @ParameterizedTest
    @EnumSource
    void fillsNoHoleFromADeposedLeader(EtcdVersion version) throws IOException {
        ClusterScene scene = ClusterScene.of(version);
        WalFile deposed = WalFile.of(scene.deposed().dataDirs().getFirst());
        long last = deposed.entries().getLast().index();

        for (long first = last - 3; first <= last; first++) {
            List<Path> data = scene.newLeader().withoutDatabases(scratch).subList(0, 2);
            WalFile wal = WalFile.of(data.get(1));
            for (WalFile.Frame entry : wal.entries()) {
                if (entry.index() >= first && entry.index() <= last) {
                    wal.zero(entry);
                }
            }

            SalvageRun result = SalvageRun.of(scratch, data).assertTrueTo(scene.history());

            assertThat(result.run().exit()).as("%s", result).isEqualTo(30);
        }
    }

    /** The records that replace the tail are lost, and those after them continue its indexes. */
    @ParameterizedTest
    @EnumSource
    void doesNotJoinAReplacedTailToLaterEntries(EtcdVersion version) throws IOException {
        ClusterScene scene = ClusterScene.of(version);
        List<Path> data = scene.rejoined().withoutDatabases(scratch);
        WalFile.Frame tail =
                WalFile.of(scene.deposed().dataDirs().getFirst()).entries().getLast();
        WalFile wal = WalFile.of(data.get(0));
        for (WalFile.Frame entry : wal.entries()) {
            if (entry.term() > tail.term() && entry.index() <= tail.index()) {
                wal.zero(entry);
            }
        }

        SalvageRun alone = SalvageRun.of(scratch, data.get(0)).assertTrueTo(scene.history());

        assertThat(alone.run().exit()).isEqualTo(30);
        SalvageRun.of(scratch, data)
                .assertIs("exact", "empty")
                .assertHas(scene.rejoined().truth());
    }

    @ParameterizedTest
    @EnumSource
    void fillsHolesFromOtherMembers(EtcdVersion version) throws IOException {
        ClusterScene scene = ClusterScene.of(version);
        List<Path> data = scene.rejoined().withoutDatabases(scratch);
        List<String> lost = List.of("/0/before1", "/0/burst0/1", "/0/burst1/0");
        for (int i = 0; i < 3; i++) {
            WalFile wal = WalFile.of(data.get(i));
            wal.zero(wal.entryWith(lost.get(i)));
            assertThat(SalvageRun.of(scratch, data.get(i))
                            .assertTrueTo(scene.history())
                            .isComplete())
                    .isFalse();
        }

        SalvageRun result = SalvageRun.of(scratch, data, "--from", scene.store());

        result.assertHas(scene.rejoined().truth()).assertTrueTo(scene.history());
        assertThat(result.exactRevision()).isGreaterThanOrEqualTo(result.revision() - 1);
    }

    @ParameterizedTest
    @EnumSource
    void doesNotCrossTheGapOfAFollowerThatReceivedASnapshot(EtcdVersion version) throws IOException {
        ClusterScene scene = ClusterScene.of(version);
        Contents truth = scene.afterSnapshot().truth();
        List<Path> data = scene.afterSnapshot().withoutDatabases(scratch);
        assertThat(WalFile.of(data.get(0)).contains("/0/missed0")).isFalse();

        SalvageRun alone = SalvageRun.of(scratch, data.get(0), "--from", scene.store());

        assertThat(alone.assertTrueTo(scene.history()).isComplete())
                .as("%s", alone)
                .isFalse();
        SalvageRun.of(scratch, data.get(0), "--from", scene.laterBackup())
                .assertHas(truth)
                .assertTrueTo(scene.history());
        SalvageRun.of(scratch, data.subList(0, 2), "--from", scene.store())
                .assertIs("exact", "backup")
                .assertHas(truth);
        Path undamaged = scene.afterSnapshot().dataDirs().getFirst();
        SalvageRun.diagnose(undamaged).orFail();
        SalvageRun.of(scratch, undamaged).assertIs("unconfirmed", "database").assertHas(truth);
    }

    @ParameterizedTest
    @EnumSource
    void reportsARemovedMember(EtcdVersion version) throws IOException {
        CommandLineRun diagnosis = SalvageRun.diagnose(ClusterScene.of(version).removed());

        assertThat(SalvageRun.kinds(diagnosis)).as("%s", diagnosis).containsExactly("MemberRemoved");
        assertThat(diagnosis.exit()).isEqualTo(30);
    }

    /** A learner is no voter, so the one voter's log is enough, and the learner's is not. */
    @ParameterizedTest
    @EnumSource
    void countsNoLearnerAsAVoter(EtcdVersion version) throws IOException {
        try (ClusterPlan plan = ClusterPlan.loopback(2);
                EtcdProcess voter =
                        DataDirs.etcd(version).plan(plan.members().get(0)).start()) {
            var clients = new Clients(voter);
            clients.putMany("/before/", 3);
            voter.api().members().add(plan.members().get(1).peerUrl(), EtcdMember.Role.LEARNER);
            try (EtcdProcess learner = DataDirs.etcd(version)
                    .plan(plan.members().get(1))
                    .cluster(plan)
                    .flags("--initial-cluster-state=existing")
                    .start()) {
                learner.kill();
                clients.putMany("/after/", 3);
                Contents truth = Contents.of(clients.snapshot(scratch.resolve("truth.db")));

                SalvageRun.of(scratch, DataDirs.withoutDatabase(voter.dataDir(), scratch.resolve("voter")))
                        .assertIs("exact", "empty")
                        .assertHas(truth);
                SalvageRun behind = SalvageRun.of(scratch, learner.dataDir()).assertTrueTo(clients.history());
                assertThat(behind.notes()).as("%s", behind).contains("may have later writes");
            }
        }
    }
}
