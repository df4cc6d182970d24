package dev.rekindle.controller.restore.preflight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.PreparedSnapshot;
import dev.rekindle.testing.SnapshotShape;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the choice of the latest backup for an etcd that was restored before. */
@ApiServer
@Core
class LatestAfterRestoreIT {
    private static final PreparedSnapshot SNAPSHOT = SnapshotShape.ONE_KEY.of(EtcdVersion.V3_6);
    private static final String LATEST = "latest: {cluster: etcd}";

    private PreflightFixture fixture;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        fixture = PreflightFixture.withoutInjection(api, namespace, bucket);
        backup("first", "cafe", 500, 0);
        backup("second", "cafe", 900, 3600);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    /** The revision was not raised, so an older backup has a higher one. */
    @Test
    void choosesNewestBackupAfterKnownRestore() throws ProblemException {
        String newest = backup("third", "beef", 510, 7200);

        assertThatExceptionOfType(ProblemException.class)
                .as("nobody knows of a restore")
                .isThrownBy(() -> chosen("in-doubt", LATEST))
                .withMessageContaining("third is at revision 510, but EtcdBackup/second, which is older, is at 900")
                .satisfies(problem -> assertThat(problem.reason()).isEqualTo(Reason.BAD_REQUEST));

        ended("back", "Completed", "beef");
        assertThat(chosen("known", LATEST)).isEqualTo(newest);
    }

    /** The schedule took a backup before the rollback. */
    @Test
    void skipsBackupsOfRolledBackRestore() throws ProblemException {
        backup("third", "beef", 1_000_000_500, 7200);
        ended("back", "RolledBack", "beef");
        assertThat(chosen("right-after", LATEST)).contains("/second-");

        String newest = backup("fourth", "cafe", 950, 9000);
        assertThat(chosen("later", LATEST)).isEqualTo(newest);
    }

    @Test
    void takesEmptiedEtcdOnceItIsAccepted() throws ProblemException {
        String emptied = backup("third", "cafe", 3, 7200);
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> chosen("in-doubt", LATEST))
                .withMessageContainingAll(
                        "source: {backup: {name: second}}",
                        "label etcdbackups.rekindle.dev third -n " + fixture.namespace() + " rekindle.dev/accept=true");

        fixture.admin()
                .resources(EtcdBackup.class)
                .inNamespace(fixture.namespace())
                .withName("third")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\":{\"labels\":{\"rekindle.dev/accept\":\"true\"}}}");

        assertThat(chosen("at-once", LATEST)).isEqualTo(emptied);
        String later = backup("fourth", "cafe", 9, 9000);
        assertThat(chosen("later", LATEST)).isEqualTo(later);
    }

    private String chosen(String name, String source) throws ProblemException {
        EtcdRestore restore = fixture.restore(name, "source: {" + source + "}\ntarget: {statefulSet: {name: etcd}}\n");
        return fixture.sources().choose(restore, Optional.empty()).object().key();
    }

    /** Creates a backup and returns its key. */
    private String backup(String name, String clusterId, long revision, int second) {
        StoredObjectReport object = fixture.storeSnapshot("etcd", name, SNAPSHOT, UnaryOperator.identity());
        EtcdBackup backup =
                fixture.backup(name, "etcd", object, PreflightFixture.BACKUP_TIME.plusSeconds(second), clusterId);
        fixture.patch(
                backup,
                "{\"snapshot\":{\"size\":1,\"sha256\":\"" + name + "\",\"totalKeys\":1,\"revision\":" + revision
                        + "}}");
        return object.key();
    }

    /** Creates a finished restore that produced this cluster ID. */
    private void ended(String name, String phase, String clusterId) {
        EtcdRestore restore =
                fixture.restore(name, "source: {backup: {name: first}}\ntarget: {statefulSet: {name: etcd}}\n");
        fixture.setStatus(
                restore,
                Serialization.unmarshal(
                        "phase: " + phase + "\nterminal: true\naftermath: {clusterId: " + clusterId + "}\n",
                        EtcdRestoreStatus.class));
    }
}
