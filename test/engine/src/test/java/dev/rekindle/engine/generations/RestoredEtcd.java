package dev.rekindle.engine.generations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.backup.BackupListener;
import dev.rekindle.backup.BackupOptions;
import dev.rekindle.backup.SavedSnapshot;
import dev.rekindle.backup.SnapshotSave;
import dev.rekindle.backup.SnapshotSaveRequest;
import dev.rekindle.engine.InProcessRestore;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.source.TicketSource;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.EtcdBuilder;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdMember;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.ExpectedKeyspace;
import dev.rekindle.testing.KvHash;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.Workload;
import dev.rekindle.testing.Workload.Compactions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** An etcd that can be repeatedly filled, backed up and restored. */
final class RestoredEtcd implements AutoCloseable {
    private static final String AFTER_THE_BACKUP = "written after the backup";
    private static final ConnectionOptions LONG_TIMEOUTS =
            ConnectionOptions.DEFAULTS.withTimeouts(Duration.ofSeconds(30), Duration.ofMinutes(1));

    private final Path directory;
    private final Workload workload;
    private final KeyTable table;
    private EtcdCluster cluster; // replaced by moveTo()
    private int generation;

    private RestoredEtcd(Path directory, EtcdCluster cluster, long seed, KeyTable table) {
        this.directory = directory;
        this.cluster = cluster;
        this.workload = Workload.on(first().api(), seed);
        this.table = table;
    }

    /** Starts an empty cluster. */
    static RestoredEtcd start(EtcdVersion version, int members, Path directory, long seed, KeyTable table) {
        EtcdCluster cluster = EtcdCluster.start(
                version,
                ClusterPlan.loopback(members),
                directory.resolve("members"),
                // A single member can use a short election timeout.
                etcd -> members == 1 ? etcd.flags("--heartbeat-interval=20", "--election-timeout=200") : etcd);
        return new RestoredEtcd(directory, cluster, seed, table);
    }

    /** Writes, backs up, restores, and compares every member with the backup. */
    void next(RestoreMethod method) throws Exception {
        generation++;
        writeAndCompact();
        ExpectedKeyspace backedUp = ExpectedKeyspace.observe(first());
        SavedSnapshot backup = backUp(backedUp);
        first().api().put(AFTER_THE_BACKUP, "x");
        ExpectedKeyspace last = ExpectedKeyspace.observe(first());
        cluster.stop();

        Optional<KvHash> raisedHash =
                new MemberRestore(cluster, directory.resolve("restore-" + generation), backup, method).run();

        cluster.restart();
        ExpectedKeyspace expected = method == RestoreMethod.ROLLED_BACK ? last : backedUp;
        table.add(
                cluster.members().size(),
                method,
                expected.liveKeys(),
                first().api().count("", 0));
        assertHeld(expected, raisedHash, method.bump().orElse(0));
    }

    /**
     * Writes, backs up, and restores to a new cluster of the given version and size. It runs with production settings:
     * fsync on and self-checks off.
     */
    void moveTo(EtcdVersion version, int members) throws Exception {
        generation++;
        writeAndCompact();
        ExpectedKeyspace backedUp = ExpectedKeyspace.observe(first());
        SavedSnapshot backup = backUp(backedUp);
        cluster.close();

        Path root = directory.resolve("members-" + generation);
        ClusterPlan plan = ClusterPlan.loopback(members).withToken("restore-" + generation);
        for (MemberPlan member : plan.members()) {
            Expectations recorded = TicketSource.expectations(backup.backup().manifest());
            InProcessRestore.member(backup.file(), root.resolve(member.name()), plan, member, recorded);
        }

        cluster = EtcdCluster.start(version, plan, root, RestoredEtcd::withProductionSettings);
        for (EtcdProcess etcd : cluster.members()) {
            assertThat(etcd.api().members().list())
                    .extracting(EtcdMember::name)
                    .containsExactlyInAnyOrderElementsOf(
                            plan.members().stream().map(MemberPlan::name).toList());
        }
        assertHeld(backedUp, Optional.empty(), 0);
    }

    private static EtcdBuilder withProductionSettings(EtcdBuilder etcd) {
        return etcd.environment("ETCD_VERIFY", "").flags("--unsafe-no-fsync=false");
    }

    private void assertHeld(ExpectedKeyspace expected, Optional<KvHash> raisedHash, long bump) {
        for (EtcdProcess etcd : cluster.members()) {
            expected.assertSameKeys(etcd.api());
            assertThat(etcd.api().leases().ids()).containsExactlyInAnyOrderElementsOf(expected.leases());
            if (raisedHash.isPresent()) {
                assertThat(etcd.hashKv(0)).isEqualTo(raisedHash.get());
            } else {
                expected.assertSameHashes(etcd);
            }
        }
        assertThat(first().api().revision()).isEqualTo(expected.revision() + bump);
        first().api().delete(AFTER_THE_BACKUP);
        workload.continueIn(first()).assertMatches(first().api());
    }

    /** Writes and compacts, alternately before and after this generation's first revision. */
    private void writeAndCompact() {
        long began = workload.revision();
        workload.run(80, Compactions.NONE);
        workload.compact(generation % 2 == 0 ? began - 5 : began + 20);
        workload.run(40, Compactions.NONE);
    }

    private SavedSnapshot backUp(ExpectedKeyspace expected) throws IOException {
        List<Endpoint> endpoints = cluster.members().stream()
                .map(etcd -> Endpoint.parse(etcd.clientUrl(), Endpoint.Scheme.HTTP))
                .toList();
        SavedSnapshot saved = new SnapshotSave(BackupListener.SILENT, InstantSource.system())
                .run(new SnapshotSaveRequest(
                        endpoints,
                        LONG_TIMEOUTS,
                        directory.resolve("backup-" + generation + ".db"),
                        BackupOptions.DEFAULTS,
                        "test"));
        Manifest manifest = saved.backup().manifest();
        assertThat(manifest.snapshot().liveKeys()).hasValue(expected.liveKeys());
        assertThat(manifest.snapshot().revision()).isEqualTo(expected.revision());
        assertThat(manifest.snapshot().hashKv())
                .hasValueSatisfying(hash -> assertThat(Long.parseLong(hash.hash(), 16))
                        .isEqualTo(expected.hashes().getLast().hash()));
        assertThat(manifest.source().comparison()).isEqualTo("agreed");
        return saved;
    }

    private EtcdProcess first() {
        return cluster.member(0);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
