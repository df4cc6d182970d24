package dev.rekindle.engine.conformance;

import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.PreparedSnapshot;
import dev.rekindle.testing.Sample;
import dev.rekindle.testing.SnapshotShape;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares Rekindle with each etcd version's own tools and server. The soak run covers every snapshot shape on every
 * version.
 */
@Execution(ExecutionMode.CONCURRENT)
class ConformanceIT {
    /**
     * The shapes booted as clusters in a normal run: one with history and leases, and one whose members bucket is a
     * tree.
     */
    private static final Set<SnapshotShape> BOOTED_AS_CLUSTERS =
            Set.of(SnapshotShape.DELETES_AND_COMPACTIONS, SnapshotShape.SEVEN_MEMBERS);

    /** The shapes that differ between etcd versions, in the meta bucket or the history. */
    private static final List<SnapshotShape> VERSION_DEPENDENT = List.of(
            SnapshotShape.MANY_KEYS,
            SnapshotShape.DELETES_AND_COMPACTIONS,
            SnapshotShape.AUTH,
            SnapshotShape.SEVEN_MEMBERS,
            SnapshotShape.BARE_DB);

    private static final EtcdVersion NEWEST = EtcdVersion.V3_7;
    private static final Restorer REKINDLE = new Restorer.Rekindle();

    @ParameterizedTest
    @MethodSource("sampledSnapshots")
    void matchesEtcdOnSample(PreparedSnapshot snapshot, @TempDir Path work) throws Exception {
        var findings = new ConformanceResults(snapshot);

        compareAlone(snapshot, work, findings);
        if (BOOTED_AS_CLUSTERS.contains(snapshot.shape())) {
            compareClusters(snapshot, work, findings);
        }

        findings.conclude();
    }

    @Tag("soak")
    @ParameterizedTest
    @MethodSource("everySnapshot")
    void matchesEtcdOnEverySnapshot(PreparedSnapshot snapshot, @TempDir Path work) throws Exception {
        var findings = new ConformanceResults(snapshot);

        compareAlone(snapshot, work, findings);
        compareClusters(snapshot, work, findings);

        findings.conclude();
    }

    static List<PreparedSnapshot> everySnapshot() {
        return SnapshotShape.ofEveryVersion();
    }

    /**
     * Returns every shape for the newest version, and the version-dependent shapes for a sample of the older ones.
     */
    static Stream<PreparedSnapshot> sampledSnapshots() {
        var older = Arrays.stream(EtcdVersion.values())
                .filter(version -> !version.atLeast(NEWEST))
                .toList();
        return Stream.concat(
                Arrays.stream(SnapshotShape.values()).map(shape -> shape.of(NEWEST)),
                Sample.oneIn(older.size()).of(older).stream()
                        .flatMap(version -> VERSION_DEPENDENT.stream().map(shape -> shape.of(version))));
    }

    private static void compareAlone(PreparedSnapshot snapshot, Path work, ConformanceResults findings)
            throws Exception {
        new StatusComparison(snapshot).compare(findings);
        new RestoredFilesComparison(snapshot, work).compare(findings);
        findings.compare(Aspect.ONE_MEMBER, "works", () -> bootSingleMember(snapshot, work));
    }

    private static void compareClusters(PreparedSnapshot snapshot, Path work, ConformanceResults findings) {
        var peer = new Restorer.Peer(snapshot.version());
        findings.compare(
                Aspect.THREE_MEMBERS,
                "live",
                () -> bootCluster(snapshot, work.resolve("three"), List.of(REKINDLE, REKINDLE, REKINDLE)));
        if (snapshot.expected().alarms().isEmpty()) {
            findings.compare(
                    Aspect.MIXED,
                    "live",
                    () -> bootCluster(snapshot, work.resolve("mixed"), List.of(peer, REKINDLE, REKINDLE)));
        }
    }

    private static void bootSingleMember(PreparedSnapshot snapshot, Path work) throws Exception {
        try (var plan = ClusterPlan.loopback(1)) {
            var member = plan.members().getFirst();
            var dataDir = work.resolve("alone");
            REKINDLE.restore(snapshot, dataDir, plan, member);
            try (var etcd = EtcdProcess.of(snapshot.version())
                    .plan(member)
                    .cluster(plan)
                    .dataDir(dataDir)
                    .start()) {
                new BootAssertions(snapshot).assertWorks(etcd, work);
            }
        }
    }

    private static void bootCluster(PreparedSnapshot snapshot, Path root, List<Restorer> restorers) throws Exception {
        var plan = ClusterPlan.loopback(restorers.size());
        for (int i = 0; i < restorers.size(); i++) {
            var member = plan.members().get(i);
            restorers.get(i).restore(snapshot, root.resolve(member.name()), plan, member);
        }
        // Three members that verify 10,000 leases on each commit time out. The single-member test covers that check.
        String checks = snapshot.shape() == SnapshotShape.MANY_LEASES ? "" : "all";
        try (var cluster =
                EtcdCluster.start(snapshot.version(), plan, root, etcd -> etcd.environment("ETCD_VERIFY", checks))) {
            new BootAssertions(snapshot).assertWorks(cluster);
        }
    }
}
