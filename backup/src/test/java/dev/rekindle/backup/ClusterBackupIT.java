package dev.rekindle.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.backup.BackupOptions.Comparison;
import dev.rekindle.backup.member.CrossMemberResult.Finding;
import dev.rekindle.backup.member.CrossMemberResult.MemberVerdict;
import dev.rekindle.backup.member.CrossMemberResult.Verdict;
import dev.rekindle.backup.member.MemberChoice.Candidate;
import dev.rekindle.backup.member.MemberDiscovery;
import dev.rekindle.backup.member.MemberScan;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.repository.BackupException;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdAlarm;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdMember;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.MemberPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests member selection and mismatch detection in multi-member clusters. */
class ClusterBackupIT {
    private static final String TARGET = "the-value-in-which-a-bit-will-flip";

    /** For unresponsive members. A JVM's first calls may take longer, so tests take a warm-up backup first. */
    private static final ConnectionOptions SHORT_TIMEOUTS =
            ConnectionOptions.DEFAULTS.withTimeouts(Duration.ofSeconds(30), Duration.ofSeconds(3));

    /** Treats any database as too large for the HashKV call. */
    private static final BackupOptions BY_ROWS = BackupOptions.DEFAULTS.withMaxHashKvBytes(0);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource
    void backsUpFollowerThatMatchesAllMembers(EtcdVersion version) throws IOException {
        try (EtcdCluster cluster = EtcdCluster.start(version, 3, directory.resolve("etcd"))) {
            awaitEverywhere(cluster, SnapshotSaveIT.fill(cluster.member(0).api(), 50));
            var chosen = new ArrayList<Candidate>();

            BackupResult backup = save(urls(cluster.members()), BackupOptions.DEFAULTS, event -> {
                if (event instanceof BackupEvent.Chosen choice) {
                    chosen.add(choice.source());
                }
            });

            assertThat(chosen).last().satisfies(source -> {
                assertThat(source.status().isLeader()).isFalse();
                assertThat(source.member().name())
                        .isEqualTo(backup.manifest().source().memberName());
            });
            assertThat(verdicts(backup)).containsOnly(Verdict.EQUAL).hasSize(3);
            assertThat(backup.comparison().finding()).isEqualTo(Finding.AGREED);
        }
    }

    @Test
    void comparesAdvertisedMembersWithoutSelectingThem() throws IOException {
        try (EtcdCluster cluster = EtcdCluster.start(EtcdVersion.V3_6, 3, directory.resolve("etcd"))) {
            awaitEverywhere(cluster, SnapshotSaveIT.fill(cluster.member(0).api(), 10));
            EtcdProcess leader = cluster.leader();
            List<String> named = List.of(leader.clientUrl());

            BackupResult all = save(named, BackupOptions.DEFAULTS);
            BackupResult one = save(named, BackupOptions.DEFAULTS.withDiscovery(MemberDiscovery.NAMED_ONLY));

            assertThat(all.manifest().source().memberName())
                    .isEqualTo(leader.plan().name());
            assertThat(verdicts(all)).containsOnly(Verdict.EQUAL).hasSize(3);
            assertThat(verdicts(one)).containsExactlyInAnyOrder(Verdict.EQUAL, Verdict.UNKNOWN, Verdict.UNKNOWN);
        }
    }

    @ParameterizedTest
    @EnumSource
    void findsTheMemberWhoseDatabaseHasAFlippedBit(EtcdVersion version) throws IOException {
        try (EtcdCluster cluster = EtcdCluster.start(version, 3, directory.resolve("etcd"))) {
            SnapshotSaveIT.fill(cluster.member(0).api(), 20);
            cluster.member(0).api().put("target", TARGET);
            EtcdProcess damaged = follower(cluster);
            flipABit(damaged);

            for (BackupOptions options : List.of(BackupOptions.DEFAULTS, BY_ROWS)) {
                int before = snapshots().size();

                BackupResult backup = save(urls(cluster.members()), options);

                assertThat(backup.manifest().source().memberName())
                        .isNotEqualTo(damaged.plan().name());
                assertThat(backup.comparison().finding()).isEqualTo(Finding.OTHERS_DIFFER);
                assertThat(backup.comparison().members())
                        .filteredOn(verdict -> verdict.verdict() == Verdict.DIFFERS)
                        .extracting(verdict -> verdict.member().name())
                        .containsExactly(damaged.plan().name());

                var events = new ArrayList<BackupEvent>();
                assertThatThrownBy(() -> save(List.of(damaged.clientUrl()), options, events::add))
                        .hasMessageContaining(
                                "the data of member " + damaged.plan().name())
                        .isInstanceOfSatisfying(
                                BackupException.class,
                                e -> assertThat(e.reason()).isEqualTo(BackupException.Reason.MEMBERS_DIFFER));
                assertThat(events).noneMatch(BackupEvent.Retrying.class::isInstance);
                assertThat(snapshots()).hasSize(before + 1);
            }
        }
    }

    @Test
    void neverAsksMembersOfALargeClusterForHashKv() throws IOException {
        try (EtcdCluster cluster = EtcdCluster.start(EtcdVersion.V3_6, 3, directory.resolve("etcd"))) {
            cluster.leader().growBeyond(MemberScan.MAX_HASH_KV_BYTES);

            BackupResult backup = save(urls(cluster.members()), BackupOptions.DEFAULTS);

            assertThat(cluster.members()).extracting(EtcdProcess::hashKvScans).containsOnly(0L);
            assertThat(backup.manifest().source().comparison()).isEqualTo("agreed");
            assertThat(backup.manifest().source().comparedBy()).hasValue("rows");
            assertThat(backup.manifest().source().members())
                    .extracting(member -> member.comparedRows().orElse(0))
                    .containsExactlyInAnyOrder(17L, 0L, 0L);
            assertThat(verdicts(backup)).containsExactlyInAnyOrder(Verdict.EQUAL, Verdict.EQUAL, Verdict.UNKNOWN);
            assertThat(backup.manifest().snapshot().hashKv().orElseThrow().hash())
                    .isEqualTo("%08x".formatted(cluster.leader().hashKv(0).hash()));
            assertThat(cluster.leader().hashKvScans()).isEqualTo(1);
        }
    }

    @Test
    void comparesRowsAlthoughClientsWriteAndCompactBetweenTheStreams() throws IOException {
        try (EtcdCluster cluster = EtcdCluster.start(EtcdVersion.V3_6, 3, directory.resolve("etcd"))) {
            SnapshotSaveIT.fill(cluster.member(0).api(), 20);
            cluster.member(0).api().put("target", TARGET);
            BackupListener compacting = event -> {
                if (event instanceof BackupEvent.Proved) {
                    cluster.leader().api().put("busy", "1");
                    cluster.leader().api().compact(cluster.leader().api().put("busy", "2"));
                }
            };

            assertThat(save(urls(cluster.members()), BY_ROWS, compacting)
                            .comparison()
                            .finding())
                    .isEqualTo(Finding.AGREED);

            EtcdProcess damaged = follower(cluster);
            flipABit(damaged);
            assertThatThrownBy(() -> save(List.of(damaged.clientUrl()), BY_ROWS, compacting))
                    .hasMessageContaining("the data of member " + damaged.plan().name())
                    .hasMessageContaining("rows differ, the first at revision");
        }
    }

    @Test
    void claimsNoComparisonOfRowsForASingleMember() throws IOException {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            SnapshotSaveIT.fill(etcd.api(), 10);

            BackupResult backup = save(List.of(etcd.clientUrl()), BY_ROWS);

            assertThat(backup.manifest().source().comparison()).isEqualTo("not-compared");
            assertThat(backup.manifest().source().comparedBy()).isEmpty();
            assertThat(etcd.hashKvScans()).isZero();
        }
    }

    /** etcd 3.5 checks for corruption every second here. It cannot identify the member, so the alarm has ID 0. */
    @Core
    @Test
    void backsUpACorruptClusterOnlyFromAMajorityThatAgrees() throws IOException {
        try (EtcdCluster cluster = checkingEverySecond(EtcdVersion.V3_5, "--experimental-corrupt-check-time=1s")) {
            EtcdProcess damaged = follower(cluster);
            flipABit(damaged);
            awaitCorruptAlarm(cluster, 0);

            BackupResult backup = save(urls(cluster.members()), BackupOptions.DEFAULTS);

            assertThat(backup.comparison().finding()).isEqualTo(Finding.OTHERS_DIFFER);
            assertThat(backup.manifest().source().memberName())
                    .isNotEqualTo(damaged.plan().name());
            assertRefused(
                    urls(cluster.members()),
                    BackupOptions.DEFAULTS.withComparison(Comparison.SKIP),
                    "do not skip their comparison");
            assertRefused(
                    List.of(cluster.leader().clientUrl()),
                    BackupOptions.DEFAULTS.withDiscovery(MemberDiscovery.NAMED_ONLY),
                    "1 of 3 do");
            assertThat(snapshots()).hasSize(1);
            assertThat(verdicts(save(urls(cluster.members()), BY_ROWS)))
                    .containsExactlyInAnyOrder(Verdict.EQUAL, Verdict.EQUAL, Verdict.DIFFERS);
        }
    }

    /** From 3.6 on the alarm names the member that differs from the leader. */
    @Test
    void skipsMemberWithCorruptAlarm() throws IOException {
        try (EtcdCluster cluster = checkingEverySecond(EtcdVersion.V3_6, "--corrupt-check-time=1s")) {
            EtcdProcess damaged = follower(cluster);
            flipABit(damaged);
            awaitCorruptAlarm(cluster, damaged.api().maintenance().status().memberId());

            assertThatThrownBy(() ->
                            save(List.of(damaged.clientUrl()), BackupOptions.DEFAULTS.withComparison(Comparison.SKIP)))
                    .hasMessageContaining("it has the alarm CORRUPT");
            assertThat(snapshots()).isEmpty();
        }
    }

    @Test
    void neverTakesASnapshotFromALearner() throws IOException {
        try (EtcdCluster cluster = EtcdCluster.start(EtcdVersion.V3_6, 1, directory.resolve("etcd"));
                MemberPlan joining = MemberPlan.loopback("learner")) {
            EtcdProcess voter = cluster.member(0);
            SnapshotSaveIT.fill(voter.api(), 10);
            voter.api().members().add(joining.peerUrl(), EtcdMember.Role.LEARNER);
            var plan = new ClusterPlan(
                    List.of(voter.plan(), joining), cluster.plan().token());
            try (EtcdProcess learner = EtcdProcess.of(EtcdVersion.V3_6)
                    .plan(joining)
                    .cluster(plan)
                    .flags("--initial-cluster-state=existing")
                    .dataDir(directory.resolve("learner"))
                    .start()) {
                BackupResult both = save(urls(List.of(learner, voter)), BackupOptions.DEFAULTS);

                assertThat(both.manifest().source().memberName()).isEqualTo("m1");
                assertThat(verdicts(both)).containsExactlyInAnyOrder(Verdict.EQUAL, Verdict.UNKNOWN);
                assertThatThrownBy(() -> save(List.of(learner.clientUrl()), BackupOptions.DEFAULTS))
                        .hasMessageContaining("learner; specify a voting member")
                        .isInstanceOfSatisfying(
                                EtcdException.class, e -> assertThat(e.kind()).isEqualTo(EtcdException.Kind.LEARNER));
            }
        }
    }

    @Test
    void skipsUnresponsiveMember() throws Exception {
        try (EtcdCluster cluster = EtcdCluster.start(EtcdVersion.V3_6, 3, directory.resolve("etcd"))) {
            SnapshotSaveIT.fill(cluster.member(0).api(), 10);
            EtcdProcess leader = cluster.leader();
            EtcdProcess frozen = follower(cluster);
            save(List.of(frozen.clientUrl()), BackupOptions.DEFAULTS);
            signal("-STOP", frozen);
            try {
                long ahead = leader.api().put("after", "the freeze");

                BackupResult backup = save(urls(cluster.members()), SHORT_TIMEOUTS);

                assertThat(backup.report().revision()).isEqualTo(ahead);
                assertThat(backup.manifest().source().memberName())
                        .isNotEqualTo(frozen.plan().name());
                assertThat(verdicts(backup)).containsExactlyInAnyOrder(Verdict.EQUAL, Verdict.EQUAL, Verdict.UNKNOWN);
                assertThatThrownBy(() -> save(List.of(frozen.clientUrl()), SHORT_TIMEOUTS))
                        .isInstanceOfSatisfying(
                                EtcdException.class, e -> assertThat(e.kind()).isEqualTo(EtcdException.Kind.TIMEOUT));
            } finally {
                signal("-CONT", frozen);
            }
        }
    }

    @Test
    void rejectsPartitionedMember() throws IOException {
        try (EtcdCluster cluster = EtcdCluster.start(EtcdVersion.V3_6, 3, directory.resolve("etcd"))) {
            SnapshotSaveIT.fill(cluster.member(0).api(), 10);
            EtcdProcess alone = cluster.member(0);
            save(List.of(alone.clientUrl()), BackupOptions.DEFAULTS);
            cluster.member(1).kill();
            cluster.member(2).kill();
            Await.until(
                    "the leader to be gone",
                    Duration.ofMinutes(1),
                    () -> alone.api().maintenance().status().leader() == 0);

            assertThatThrownBy(() -> save(List.of(alone.clientUrl()), SHORT_TIMEOUTS))
                    .hasMessageContaining("quorum")
                    .isInstanceOfSatisfying(
                            EtcdException.class,
                            e -> assertThat(e.kind()).isIn(EtcdException.Kind.NO_LEADER, EtcdException.Kind.TIMEOUT));
            assertThat(snapshots()).as("the one from before").hasSize(1);
        }
    }

    @Test
    void refusesEndpointsOfTwoClusters() throws IOException {
        try (EtcdProcess one = EtcdProcess.of(EtcdVersion.V3_6).start();
                EtcdProcess other = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            assertThatThrownBy(() -> save(urls(List.of(one, other)), BackupOptions.DEFAULTS))
                    .hasMessageContaining("specify the endpoints of one cluster");
        }
    }

    @Test
    void retriesOnAnotherMemberIfFirstDies() throws IOException {
        try (EtcdCluster cluster = EtcdCluster.start(EtcdVersion.V3_6, 3, directory.resolve("etcd"))) {
            String value = "v".repeat(500_000);
            long revision = 0;
            for (int i = 0; i < 20; i++) {
                revision = cluster.member(0).api().put("large" + i, value);
            }
            awaitEverywhere(cluster, revision);
            var killed = new ArrayList<String>();

            BackupResult backup = save(urls(cluster.members()), BackupOptions.DEFAULTS, event -> {
                if (event instanceof BackupEvent.Chosen chosen && killed.isEmpty()) {
                    killed.add(chosen.source().member().name());
                }
                if (event instanceof BackupEvent.Received && killed.size() == 1) {
                    member(cluster, killed.getFirst()).kill();
                    killed.add("done");
                }
            });

            assertThat(backup.manifest().source().memberName()).isNotEqualTo(killed.getFirst());
            assertThat(snapshots()).hasSize(1);
        }
    }

    private EtcdCluster checkingEverySecond(EtcdVersion version, String flag) {
        EtcdCluster cluster = EtcdCluster.start(
                version, ClusterPlan.loopback(3), directory.resolve("etcd"), etcd -> etcd.flags(flag));
        SnapshotSaveIT.fill(cluster.member(0).api(), 20);
        cluster.member(0).api().put("target", TARGET);
        return cluster;
    }

    private static void awaitCorruptAlarm(EtcdCluster cluster, long memberId) {
        Await.until(
                "the alarm CORRUPT",
                Duration.ofMinutes(1),
                () -> cluster.leader()
                        .api()
                        .maintenance()
                        .alarms()
                        .equals(List.of(new EtcdAlarm(memberId, "CORRUPT"))));
    }

    private void assertRefused(List<String> urls, BackupOptions options, String message) {
        assertThatThrownBy(() -> save(urls, options))
                .hasMessageContaining("etcd has raised the alarm CORRUPT")
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        BackupException.class,
                        e -> assertThat(e.reason()).isEqualTo(BackupException.Reason.CORRUPT_ALARM));
    }

    private static EtcdProcess member(EtcdCluster cluster, String name) {
        return cluster.members().stream()
                .filter(member -> member.plan().name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static EtcdProcess follower(EtcdCluster cluster) {
        EtcdProcess leader = cluster.leader();
        return cluster.members().stream()
                .filter(member -> member != leader)
                .findFirst()
                .orElseThrow();
    }

    /** A follower may not have applied what its leader has acknowledged; a linearizable read waits until it has. */
    private static void awaitEverywhere(EtcdCluster cluster, long revision) {
        assertThat(cluster.members())
                .allSatisfy(member -> assertThat(member.api().revision()).isEqualTo(revision));
    }

    private static void flipABit(EtcdProcess member) throws IOException {
        // A follower may not have applied what its leader has acknowledged; a linearizable read waits until it has.
        assertThat(member.api().get("target")).isPresent();
        member.damage(TARGET);
    }

    private static void signal(String signal, EtcdProcess process) throws Exception {
        Process kill = new ProcessBuilder("kill", signal, String.valueOf(process.pid())).start();
        assertThat(kill.waitFor()).isZero();
    }

    private BackupResult save(List<String> urls, BackupOptions options) throws IOException {
        return save(urls, options, BackupListener.SILENT);
    }

    private BackupResult save(List<String> urls, BackupOptions options, BackupListener listener) throws IOException {
        return save(urls, SnapshotSaveIT.PATIENT, options, listener);
    }

    private BackupResult save(List<String> urls, ConnectionOptions connection) throws IOException {
        return save(urls, connection, BackupOptions.DEFAULTS, BackupListener.SILENT);
    }

    private BackupResult save(
            List<String> urls, ConnectionOptions connection, BackupOptions options, BackupListener listener)
            throws IOException {
        Path file = directory.resolve("snapshot-" + snapshots().size() + ".db");
        var request = new SnapshotSaveRequest(SnapshotSaveIT.endpoints(urls), connection, file, options, "test");
        return new SnapshotSave(listener, InstantSource.system()).run(request).backup();
    }

    private static List<String> urls(List<EtcdProcess> members) {
        return members.stream().map(EtcdProcess::clientUrl).toList();
    }

    private static List<Verdict> verdicts(BackupResult backup) {
        return backup.comparison().members().stream()
                .map(MemberVerdict::verdict)
                .toList();
    }

    private List<Path> snapshots() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".db")).toList();
        }
    }
}
