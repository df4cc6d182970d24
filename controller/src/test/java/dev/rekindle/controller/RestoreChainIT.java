package dev.rekindle.controller;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.testing.ExpectedKeyspace;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.Workload;
import dev.rekindle.testing.Workload.Compactions;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An etcd is backed up and restored, and then the restored one, with default settings and real data all the way. */
@ApiServer
@Slow
class RestoreChainIT {
    private static final String BACKUP = "{backup: {name: %s}}";

    @TempDir
    private Path volume;

    private Installation installation;
    private RunningController controller;
    private RestoringStatefulSet set;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) {
        installation = Installation.of(api, namespace);
        controller = RunningController.start(installation.controller(), Installation.SYSTEM);
        set = RestoringStatefulSet.of(installation, volume);
    }

    @AfterEach
    void end() {
        set.close();
        controller.close();
        installation.close();
    }

    @Test
    void aRestoredEtcdIsBackedUpAndRestoredAgain(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String store = installation.store(bucket);
        Workload workload = Workload.on(set.etcd().api(), 16).run(200, Compactions.SOME);
        ExpectedKeyspace first = ExpectedKeyspace.observe(set.etcd());
        assertThat(liveKeys(backUp("first", store))).isEqualTo(first.liveKeys());
        restore("once", BACKUP.formatted("first"), first);

        workload.continueIn(set.etcd()).run(200, Compactions.SOME);
        ExpectedKeyspace second = ExpectedKeyspace.observe(set.etcd());
        EtcdBackupStatus backup = backUp("second", store);
        assertThat(liveKeys(backup)).isEqualTo(second.liveKeys());
        restore("twice", BACKUP.formatted("second"), second);

        StoredObjectReport stored = requireNonNull(backup.object());
        countOneKeyMore(bucket, "production/" + stored.manifestKey(), second.liveKeys());
        restore("from-an-old-manifest", RestoreTickets.from(store, stored), second);
        // Each restore has only a staging pod.
        assertThat(set.trials()).isEqualTo(3);
    }

    /** With the revision of the snapshot the restored etcd has its whole history, too. */
    @Test
    void keepsTheRevisionOfTheSnapshotWhereThatIsAskedFor(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        Workload.on(set.etcd().api(), 17).run(100, Compactions.SOME);
        ExpectedKeyspace backedUp = ExpectedKeyspace.observe(set.etcd());
        backUp("only", installation.store(bucket));
        set.etcd().api().put("written after the backup", "lost");

        installation.restore("back", """
                source: {backup: {name: only}}
                target: {statefulSet: {name: %s}}
                existingData: Archive
                revisionBump: {mode: None}
                """.formatted(RestoringStatefulSet.NAME));

        new Workflows(installation).awaitRestore("back");
        assertThat(set.etcd().api().revision()).isEqualTo(backedUp.revision());
        backedUp.assertSameKeys(set.etcd().api());
        backedUp.assertSameHashes(set.etcd());
    }

    /** Until release a26fbee, manifests counted the row with the empty key that a raised revision leaves. */
    private static void countOneKeyMore(S3Bucket bucket, String key, long keys) {
        String manifest = new String(bucket.server().requests().get(bucket.name(), key), UTF_8);
        String old = manifest.replaceFirst("(\"liveKeys\" *: *)" + keys, "$1" + (keys + 1));
        assertThat(old).isNotEqualTo(manifest);
        bucket.server().requests().put(bucket.name(), key, old.getBytes(UTF_8));
    }

    private EtcdBackupStatus backUp(String name, String store) {
        EtcdBackup backup = new Workflows(installation)
                .backUp(name, "{statefulSet: {name: " + RestoringStatefulSet.NAME + "}}", store);
        return requireNonNull(backup.getStatus());
    }

    private static Long liveKeys(EtcdBackupStatus status) {
        return requireNonNull(requireNonNull(status.snapshot()).liveKeys());
    }

    /** What was written after the backup is lost. Everything else is as it was, at a later revision. */
    private void restore(String name, String source, ExpectedKeyspace expected) {
        long last = set.etcd().api().put("written after the backup", "lost");

        installation.restore(name, """
                source: %s
                target: {statefulSet: {name: %s}}
                existingData: Archive
                """.formatted(source, RestoringStatefulSet.NAME));

        EtcdRestore restored = new Workflows(installation).awaitRestore(name);
        assertThat(InjectedPod.lastLine(installation.find(Pod.class, "etcd-0").orElseThrow())
                        .staged())
                .isTrue();
        assertThat(set.dataDir().resolve(RestoringStatefulSet.STAGED)).doesNotExist();
        expected.assertSameKeys(set.etcd().api());
        assertThat(set.etcd().api().revision()).isGreaterThan(last);
        assertThat(requireNonNull(
                                requireNonNull(restored.getStatus().preflight()).keys())
                        .lost())
                .isEqualTo(1);
    }
}
