package dev.rekindle.e2e.restore;

import static dev.rekindle.e2e.restore.ClusterRestoreFixture.DEADLINE;
import static dev.rekindle.e2e.restore.ClusterRestoreFixture.MEMBERS;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.CopyReport;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.Verification;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.api.restore.RestoreSource.BackupReference;
import dev.rekindle.e2e.EtcdPods;
import dev.rekindle.e2e.peer.EtcdCluster;
import dev.rekindle.e2e.peer.OwnerLayout;
import dev.rekindle.e2e.peer.PeerOperator;
import dev.rekindle.e2e.peer.PeerResources;
import dev.rekindle.e2e.pods.BackupStore;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.kubernetes.Cluster;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The installed controller stores one backup in two independent stores. The copy alone can restore etcd, and is deleted
 * with its backup.
 */
@Cluster
class CopiesIT {
    private static final String VERSION = "v3.6.16";
    private static final String CLUSTER = "prod";
    private static final String BACKUP = "prod-twice";

    private final KubernetesClient client;
    private final String namespace;
    private final String offsite;
    private final String elsewhere;
    private ClusterRestoreFixture fixture;
    private InstalledController installed;
    private BackupStore first;
    private BackupStore second;

    CopiesIT(KubernetesClient client, TestNamespace namespace) {
        this.client = client;
        this.namespace = namespace.name();
        this.offsite = namespace + "-a";
        this.elsewhere = namespace + "-b";
    }

    @BeforeEach
    void install(@TempDir Path work) {
        PeerResources.install(client);
        fixture = ClusterRestoreFixture.start(client, namespace, work);
        fixture.controller().close();
        installed = InstalledController.start(client, namespace);
        first = BackupStore.start(client, namespace, "offsite");
        second = BackupStore.start(client, namespace, "elsewhere");
        StoredSnapshot.createDestination(first, offsite);
        StoredSnapshot.createDestination(second, elsewhere);
        installed.awaitReady(offsite);
        installed.awaitReady(elsewhere);
    }

    @AfterEach
    void stop() {
        installed.close();
        fixture.close();
    }

    @Test
    void restoresFromCopyIfFirstStoreIsLost() {
        try (PeerOperator _ = PeerOperator.start(client, namespace, OwnerLayout.BARE_PODS)) {
            EtcdPods etcd = fixture.cluster(CLUSTER, MEMBERS, VERSION);
            EtcdBackupStatus backup = backUp("Retain");
            first.lose();
            loseCluster();

            restore(null);
            Await.pollSlowly(
                    "the restore to name the copy",
                    DEADLINE,
                    () -> message().contains("from: " + elsewhere + "}"),
                    () -> "; it says: " + message());
            assertThat(message()).contains("cancel this EtcdRestore");
            fixture.cancel();
            restore(elsewhere);
            EtcdRestoreStatus status = fixture.awaitEnd();

            fixture.assertRestored(etcd, status);
            assertThat(requireNonNull(status.snapshot()).revision())
                    .isEqualTo(requireNonNull(backup.snapshot()).revision());
        }
    }

    @Test
    void deletesBackupFromBothStores() {
        try (PeerOperator _ = PeerOperator.start(client, namespace, OwnerLayout.BARE_PODS)) {
            fixture.cluster(CLUSTER, 1, VERSION);
            backUp("Delete");
            assertThat(first.keys()).as("snapshot and manifest").hasSize(2);
            assertThat(second.keys()).containsExactlyElementsOf(first.keys());

            HowTo.run("kubectl -n " + namespace + " delete etcdbackup " + BACKUP + " --timeout=2m");

            assertThat(first.keys()).as("what is left in the first store").isEmpty();
            assertThat(second.keys()).as("what is left in the second store").isEmpty();
        }
    }

    /** Returns once the backup is verified in both stores. */
    private EtcdBackupStatus backUp(String deletionPolicy) {
        HowTo.run("""
                kubectl -n %s apply -f - <<END
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata: {name: %s}
                spec:
                  source: {etcdCluster: {name: %s}}
                  destination: {name: %s}
                  copies: [%s]
                  deletionPolicy: %s
                END
                kubectl -n %s wait etcdbackup/%s --for=condition=Copied --timeout=3m
                """.formatted(namespace, BACKUP, CLUSTER, offsite, elsewhere, deletionPolicy, namespace, BACKUP));
        EtcdBackupStatus status = installed.awaitEnd(BACKUP);
        assertThat(status.phase()).as("%s", status).isEqualTo(BackupPhase.COMPLETED);
        assertThat(status.verification())
                .isNotEmpty()
                .extracting(Verification::result)
                .containsOnly(Verification.Result.PASSED);
        assertThat(status.copies())
                .singleElement()
                .satisfies(
                        copy -> assertThat(sameAs(status, copy)).as("%s", copy).isTrue());
        return status;
    }

    private boolean sameAs(EtcdBackupStatus original, CopyReport copy) {
        return copy.phase() == BackupPhase.COMPLETED
                && copy.object() != null
                && copy.object().destination().equals(elsewhere)
                && copy.object()
                        .sha256()
                        .equals(requireNonNull(original.object()).sha256());
    }

    private void restore(@Nullable String from) {
        fixture.createRestore(
                new RestoreSource(new BackupReference(BACKUP, from), null, null),
                ClusterRestoreFixture.newCluster(CLUSTER, VERSION),
                ExistingData.REFUSE);
    }

    private String message() {
        return fixture.status().map(EtcdRestoreStatus::message).orElse("nothing");
    }

    /** Kubernetes garbage-collects the pods and volumes. */
    private void loseCluster() {
        client.resources(EtcdCluster.class)
                .inNamespace(namespace)
                .withName(CLUSTER)
                .delete();
        Await.pollSlowly(
                "the pods and volumes of etcd to be gone",
                DEADLINE,
                () -> client.pods()
                                .inNamespace(namespace)
                                .withLabel("app", CLUSTER)
                                .list()
                                .getItems()
                                .isEmpty()
                        && client.persistentVolumeClaims()
                                .inNamespace(namespace)
                                .list()
                                .getItems()
                                .isEmpty());
    }
}
