package dev.rekindle.e2e.restore;

import static dev.rekindle.e2e.restore.ClusterRestoreFixture.DEADLINE;
import static dev.rekindle.e2e.restore.ClusterRestoreFixture.KEYS;
import static dev.rekindle.e2e.restore.ClusterRestoreFixture.MEMBERS;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.Verification;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.api.restore.RestoreSource.BackupReference;
import dev.rekindle.e2e.EtcdPods;
import dev.rekindle.e2e.peer.EtcdCluster;
import dev.rekindle.e2e.peer.EtcdClusterStatus;
import dev.rekindle.e2e.peer.OwnerLayout;
import dev.rekindle.e2e.peer.PeerOperator;
import dev.rekindle.e2e.peer.PeerResources;
import dev.rekindle.e2e.pods.BackupStore;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.EtcdApi;
import dev.rekindle.testing.kubernetes.Cluster;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * EtcdClusters that require a backup before deletion or a version change. Runs the commands from
 * docs/how-to/final-backup.md, from rejections and from Events.
 */
@Cluster
class GuardedClusterIT {
    private static final HowTo PAGE = HowTo.page("final-backup");
    private static final String VERSION = "v3.6.16";
    private static final String NEXT_VERSION = "v3.7.3";
    private static final String CLUSTER = "prod";

    private final KubernetesClient client;
    private final String namespace;
    private ClusterRestoreFixture fixture;
    private InstalledController installed;
    private BackupStore store;

    GuardedClusterIT(KubernetesClient client, TestNamespace namespace) {
        this.client = client;
        this.namespace = namespace.name();
    }

    @BeforeEach
    void install(@TempDir Path work) {
        PeerResources.install(client);
        fixture = ClusterRestoreFixture.start(client, namespace, work);
        fixture.controller().close();
        installed = InstalledController.start(client, namespace);
        store = BackupStore.start(client, namespace);
        StoredSnapshot.createDestination(store, namespace);
        installed.awaitReady(namespace);
    }

    /** Follows the page's order: no cluster may still require a final backup when the policies are deleted. */
    @AfterEach
    void remove() {
        HowTo.run("kubectl -n " + namespace + " get etcdclusters -o name"
                + " | xargs -r -I{} kubectl -n " + namespace + " annotate {} rekindle.dev/final-backup-\n"
                + "kubectl delete --ignore-not-found -k config/final-backup\n"
                + "kubectl delete --ignore-not-found -k config/upgrade-backup");
        installed.close();
        fixture.close();
    }

    @Test
    void deletesClusterAfterVerifiedFinalBackupAndRestoresIt() {
        try (PeerOperator _ = PeerOperator.start(client, namespace, OwnerLayout.BARE_PODS)) {
            EtcdPods etcd = fixture.cluster(CLUSTER, MEMBERS, VERSION);
            requireFinalBackup();

            run("kubectl -n team-a delete etcdcluster prod --timeout=3m");

            EtcdBackup backup = only("prod-final-");
            assertVerified(backup.getStatus());
            awaitNothingLeft();
            fixture.createRestore(
                    new RestoreSource(new BackupReference(backup.getMetadata().getName(), null), null, null),
                    ClusterRestoreFixture.newCluster(CLUSTER, VERSION),
                    ExistingData.REFUSE);
            fixture.assertRestored(etcd, fixture.awaitEnd());
        }
    }

    @Test
    void blocksDeletionAndExplainsIfStoreIsUnreachable() {
        try (PeerOperator _ = PeerOperator.start(client, namespace, OwnerLayout.BARE_PODS)) {
            EtcdPods etcd = fixture.cluster(CLUSTER, MEMBERS, VERSION);
            requireFinalBackup();
            store.lose();

            run("kubectl -n team-a delete etcdcluster prod --wait=false");
            String why = awaitMessage(
                    "kubectl -n team-a describe etcdcluster prod", "annotate etcdclusters.operator.etcd.io prod");

            etcd.awaitVoters(MEMBERS);
            HowTo.run(found("kubectl -n \\S+ annotate etcdclusters.operator.etcd.io prod \\S+", why));
            awaitNothingLeft();
        }
    }

    @Test
    void allowsVersionChangeOnlyAfterBackup() {
        try (PeerOperator operator = PeerOperator.start(client, namespace, OwnerLayout.STATEFUL_SET)) {
            EtcdPods etcd = fixture.cluster(CLUSTER, MEMBERS, VERSION);
            long revision = etcd.member(0).await("to say its revision", EtcdApi::revision, _ -> true);
            List<String> before = pods();
            run(PAGE.commands("## Before a change of version"));

            Await.pollSlowly(
                    "the new version to be refused",
                    DEADLINE,
                    () -> tryVersion("server")
                            .err()
                            .contains("no EtcdBackup of it was completed within the last hour"));
            String refusal = tryVersion("none").err();

            assertThat(pods()).as("pods after the refusal").isEqualTo(before);
            HowTo.run(found("echo '.*' \\| kubectl .* -f -", refusal));
            EtcdBackup backup = only("prod-upgrade-");
            assertVerified(installed.awaitEnd(backup.getMetadata().getName()));
            Await.pollSlowly(
                    "the new version to be taken",
                    DEADLINE,
                    () -> tryVersion("none").exit() == 0,
                    () -> "; last seen: " + tryVersion("server"));
            Await.pollSlowly(
                    "the operator to run the new version",
                    DEADLINE,
                    () -> runs(NEXT_VERSION),
                    () -> "; last seen: " + operator.lastOutcome());
            etcd.awaitVoters(MEMBERS);
            etcd.assertAllHave(KEYS, revision, MEMBERS);
            assertThat(resource().getMetadata().getAnnotations().get("rekindle.dev/upgrade-backup-found"))
                    .startsWith(backup.getMetadata().getName() + "@");
        }
    }

    private void requireFinalBackup() {
        run(PAGE.commands("# Take a final backup before an EtcdCluster is deleted"));
        Await.pollSlowly(
                "the cluster to be held",
                DEADLINE,
                () -> resource().getMetadata().getFinalizers().contains("rekindle.dev/final-backup"));
    }

    /** Runs commands from the page with this test's names. */
    private void run(String commands) {
        HowTo.run(commands.replace("team-a", namespace).replace("offsite", namespace));
    }

    /** Requests the next version; {@code server} makes it a dry run. */
    private CommandResult tryVersion(String dryRun) {
        return HowTo.tryRun("kubectl -n " + namespace + " patch etcdcluster prod --type=merge --dry-run=" + dryRun
                + " -p '{\"spec\": {\"version\": \"" + NEXT_VERSION + "\"}}'");
    }

    private String awaitMessage(String command, String word) {
        String wanted = command.replace("team-a", namespace);
        Await.pollSlowly(
                wanted + " to say " + word,
                DEADLINE,
                () -> HowTo.tryRun(wanted).out().contains(word),
                () -> "; it says: " + HowTo.tryRun(wanted));
        return HowTo.run(wanted);
    }

    private static String found(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as("%s in: %s", pattern, text).isTrue();
        return matcher.group();
    }

    /** Returns the only backup, whose name must have this prefix. */
    private EtcdBackup only(String prefix) {
        List<EtcdBackup> backups =
                client.resources(EtcdBackup.class).inNamespace(namespace).list().getItems();
        assertThat(backups)
                .singleElement()
                .satisfies(one -> assertThat(one.getMetadata().getName()).startsWith(prefix));
        return backups.getFirst();
    }

    private static void assertVerified(EtcdBackupStatus status) {
        assertThat(status.phase()).as("%s", status).isEqualTo(BackupPhase.COMPLETED);
        assertThat(status.verification())
                .isNotEmpty()
                .extracting(Verification::result)
                .containsOnly(Verification.Result.PASSED);
        assertThat(requireNonNull(status.snapshot()).liveKeys()).isEqualTo(KEYS);
    }

    private EtcdCluster resource() {
        return client.resources(EtcdCluster.class)
                .inNamespace(namespace)
                .withName(CLUSTER)
                .get();
    }

    private boolean runs(String version) {
        EtcdClusterStatus status = resource().getStatus();
        return status != null
                && status.members() != null
                && status.members().size() == MEMBERS
                && status.members().stream().allMatch(member -> version.equals("v" + member.version()));
    }

    private List<String> pods() {
        return client.pods().inNamespace(namespace).withLabel("app", CLUSTER).list().getItems().stream()
                .map(Pod::getMetadata)
                .map(meta -> meta.getName() + " " + meta.getUid())
                .sorted()
                .toList();
    }

    private void awaitNothingLeft() {
        Await.pollSlowly(
                "the cluster to be gone with its pods and volumes",
                DEADLINE,
                () -> resource() == null
                        && pods().isEmpty()
                        && client.persistentVolumeClaims()
                                .inNamespace(namespace)
                                .list()
                                .getItems()
                                .isEmpty());
    }
}
