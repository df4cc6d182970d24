package dev.rekindle.engine.generations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.backup.SavedSnapshot;
import dev.rekindle.engine.InProcessRestore;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.request.ExistingData;
import dev.rekindle.localize.request.Ownership;
import dev.rekindle.localize.request.Progress;
import dev.rekindle.localize.request.Target;
import dev.rekindle.localize.restore.Rollback;
import dev.rekindle.localize.restore.RollbackResult;
import dev.rekindle.snapshot.HashKv;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.source.TicketSource;
import dev.rekindle.testing.BboltCli;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Etcdutl;
import dev.rekindle.testing.KvHash;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Restores the stopped members of a cluster with one method. */
final class MemberRestore {
    private final EtcdCluster cluster;
    private final ClusterPlan plan;
    private final Path scratch;
    private final SavedSnapshot backup;
    private final RestoreMethod method;
    private final Etcdutl etcdutl;

    /** @param scratch must not exist; its name is the restore token */
    MemberRestore(EtcdCluster cluster, Path scratch, SavedSnapshot backup, RestoreMethod method) {
        this.cluster = cluster;
        this.plan = cluster.plan().withToken(scratch.getFileName().toString());
        this.scratch = scratch;
        this.backup = backup;
        this.method = method;
        EtcdVersion version = cluster.member(0).version();
        // The 3.4 tool can neither bump the revision nor write the new members to the database.
        this.etcdutl = Etcdutl.of(version.atLeast(EtcdVersion.V3_5) ? version : EtcdVersion.V3_5);
    }

    /** Runs the restore. Returns the expected HashKV if the revision was bumped. */
    Optional<KvHash> run() throws Exception {
        Files.createDirectory(scratch);
        for (EtcdProcess etcd : cluster.members()) {
            if (!method.isInPlace()) {
                Files.move(etcd.dataDir(), scratch.resolve("old-" + etcd.plan().name()));
            }
            if (method == RestoreMethod.NEW_BY_ETCDUTL) {
                byEtcdutl(etcd, etcd.dataDir());
            } else {
                byRekindle(etcd);
            }
            if (method == RestoreMethod.ROLLED_BACK) {
                rollBack(etcd);
            }
        }
        return method == RestoreMethod.ROLLED_BACK ? Optional.empty() : compare(cluster.member(0));
    }

    private void byRekindle(EtcdProcess etcd) throws Exception {
        var options = new InProcessRestore.Options(
                plan.token(),
                method.isInPlace() ? ExistingData.ARCHIVE : ExistingData.REFUSE,
                method.bump(),
                TicketSource.expectations(backup.backup().manifest()));
        InProcessRestore.member(backup.file(), etcd.dataDir(), plan, etcd.plan(), options);
    }

    private void byEtcdutl(EtcdProcess etcd, Path dataDir) {
        List<String> flags = new ArrayList<>();
        method.bump().ifPresent(bump -> flags.addAll(List.of("--bump-revision=" + bump, "--mark-compacted")));
        etcdutl.snapshotRestore(backup.file(), dataDir, plan, etcd.plan(), flags.toArray(String[]::new))
                .orFail();
    }

    private void rollBack(EtcdProcess etcd) throws Exception {
        Target target = Target.of(etcd.dataDir(), Optional.empty(), ExistingData.REFUSE, new Ownership.Inherited());
        assertThat(Rollback.run(plan.token(), target, new PosixDisk(), Progress.SILENT))
                .isInstanceOf(RollbackResult.MovedBack.class);
    }

    /** Asserts that the restored database matches etcdutl's restore of the same backup. */
    private Optional<KvHash> compare(EtcdProcess etcd) throws Exception {
        Path ours = etcd.database();
        Path theirs = scratch.resolve("etcdutl");
        byEtcdutl(etcd, theirs);
        Path expected = theirs.resolve("member/snap/db");
        BboltCli.check(ours);
        assertThat(etcdutl.snapshotStatus(ours).hash())
                .isEqualTo(etcdutl.snapshotStatus(expected).hash());
        if (method.bump().isEmpty()) {
            return Optional.empty();
        }
        KvHash hash = Etcdutl.of(EtcdVersion.V3_7).hashKv(expected, 0);
        try (SnapshotFile restored = SnapshotFile.open(ours)) {
            assertThat(restored.hashKv(SnapshotFile.CURRENT))
                    .isEqualTo(new HashKv(hash.hash(), hash.revision(), hash.compactRevision()));
        }
        return Optional.of(hash);
    }
}
