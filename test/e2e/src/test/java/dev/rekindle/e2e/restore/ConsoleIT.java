package dev.rekindle.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.e2e.EtcdPods;
import dev.rekindle.e2e.console.Chromium;
import dev.rekindle.e2e.console.RunningConsole;
import dev.rekindle.e2e.console.Tab;
import dev.rekindle.e2e.peer.OwnerLayout;
import dev.rekindle.e2e.peer.PeerOperator;
import dev.rekindle.e2e.peer.PeerResources;
import dev.rekindle.e2e.plain.PlainEtcd;
import dev.rekindle.e2e.pods.BackupStore;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdKeyValue;
import dev.rekindle.testing.kubernetes.Cluster;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Does each job of the web console in Chromium, with the installed controller, a real store and a real etcd. */
@Cluster
class ConsoleIT {
    private static final String ETCD = "statefulset/etcd";
    private static final DateTimeFormatter TYPED_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.US).withZone(ZoneOffset.UTC);

    private final KubernetesClient client;
    private final String namespace;
    private final Path kubeconfig = Path.of(HowTo.run("echo \"$KUBECONFIG\"").strip());
    private final Chromium chromium = new Chromium();
    private BackupStore store;
    private EtcdPods etcd;

    ConsoleIT(KubernetesClient client, TestNamespace namespace) {
        this.client = client;
        this.namespace = namespace.name();
    }

    @BeforeEach
    void install(@TempDir Path files) {
        etcd = PlainEtcd.FLAGS.create(client, namespace, files, set -> set);
        store = BackupStore.start(client, namespace);
        InstalledController.start(client, namespace).addDestinationOffsite();
        HowTo.run("kubectl -n %1$s apply -k config/namespace; kubectl label namespace %1$s rekindle.dev/restore=enabled"
                .formatted(namespace));
        etcd.awaitVoters(ClusterRestoreFixture.MEMBERS);
        etcd.write(ClusterRestoreFixture.KEYS);
    }

    @AfterEach
    void uninstall() {
        chromium.close();
        HowTo.tryRun("kubectl -n " + namespace + " delete ebs,er,eb --all --timeout=1m");
        HowTo.tryRun(
                "kubectl delete -k config/console --ignore-not-found; kubectl delete -k config/default --ignore-not-found");
    }

    /** Uses the console of {@code config/console}, signed in with a token. */
    @Tag("images")
    @Test
    void bringsBackALostEtcd() throws IOException {
        HowTo.run("""
                kubectl apply --server-side -k config/console
                kubectl -n %1$s create serviceaccount on-call
                for role in view rekindle-backup-manager rekindle-restorer; do
                  kubectl -n %1$s create rolebinding $role --clusterrole=$role --serviceaccount=%1$s:on-call
                done
                kubectl -n rekindle-console rollout status deployment/rekindle-console --timeout=4m
                """.formatted(namespace));
        String token = HowTo.tryRun("kubectl -n " + namespace + " create token on-call")
                .orFail()
                .out()
                .strip();
        var pod = client.pods()
                .inNamespace("rekindle-console")
                .resources()
                .findFirst()
                .orElseThrow();
        assertThat(pod.get().getSpec().getVolumes()).allMatch(volume -> volume.getProjected() == null);
        try (var forward = pod.portForward(8080, InetAddress.getLoopbackAddress(), 0);
                Tab tab = chromium.newTab(Tab.Input.MOUSE)
                        .signIn("http://localhost:" + forward.getLocalPort() + "/", token)) {
            tab.follow(ETCD).follow("Back up now").awaitText("#state", "Verified");
            loseAndRestore(tab);
        }
        assertThat(pod.getLog()).contains("on-call created restore/").doesNotContain(token);
    }

    /** Deletes the members and their volumes. They come back empty, as GitOps would recreate them. */
    private void loseAndRestore(Tab tab) {
        List<EtcdKeyValue> acknowledged = keys(0);
        PlainEtcd.remove(client, namespace);
        PlainEtcd.FLAGS.createAgain(client, namespace, set -> set);
        etcd.awaitVoters(ClusterRestoreFixture.MEMBERS);
        assertThat(keys(0)).isEmpty();
        int actions = tab.open("/").actions();
        Instant start = Instant.now();

        tab.follow(ETCD)
                .follow("Restore")
                .follow("Start the dry run")
                .type("confirm", "etcd")
                .follow("Restore now");
        tab.awaitText("#state", "Completed");

        System.out.printf(
                "a lost etcd is back with %d keys after %d clicks or key presses and %d s%n",
                acknowledged.size(),
                tab.actions() - actions,
                Duration.between(start, Instant.now()).toSeconds());
        assertAllMembersHave(acknowledged);
    }

    @ParameterizedTest
    @EnumSource
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void doesEveryJob(Tab.Input input) {
        PeerResources.install(client);
        try (var console = RunningConsole.withoutBrowser(kubeconfig, "-n", namespace);
                Tab tab = console.signIn(chromium, input)) {
            tab.awaitText("#etcds", "Unprotected").follow(ETCD);
            schedule(tab);
            List<EtcdKeyValue> healthy = keys(0);
            tab.follow("Back up with options")
                    .type("name", "before-the-accident")
                    .follow("Back up now");
            tab.awaitText("#state", "Verified")
                    .awaitText("#verification", "every page")
                    .assertAccessible();
            Instant beforeTheAccident = Instant.now().plusSeconds(1);
            etcd.member(0)
                    .await(
                            "the accident",
                            api -> api.deletePrefix("key-0000")
                                    + api.deletePrefix("key-0001")
                                    + api.put("written-later", "value"),
                            _ -> true);
            List<EtcdKeyValue> damaged = keys(0);
            tab.follow(ETCD);
            listObstacles(tab);
            Await.until(
                    "the next second",
                    Duration.ofMinutes(1),
                    () -> Instant.now().isAfter(beforeTheAccident));
            tab.follow("Back up now").awaitText("#state", "Verified").follow(ETCD);

            restoreBeforeTheDrop(tab);
            assertAllMembersHave(healthy);
            goBackAndDeleteArchives(tab);
            assertAllMembersHave(damaged);
            cancel(tab, beforeTheAccident);
            assertAllMembersHave(damaged);
            loseAndRestore(tab);
            restoreIntoNewCluster(tab, healthy);
            delete(tab);

            tab.follow("Destinations")
                    .awaitText("#destination-offsite", "Ready")
                    .awaitText("#destination-offsite", "CreateOnly");
            assertThat(tab.follow("Activity").press("Copy the lines").clipboard())
                    .containsSubsequence(
                            " created backup/before-the-accident",
                            " asked for the old data of restore/",
                            " deleted the archives of restore/",
                            " cancelled restore/",
                            " deleted restore/",
                            " ended as Completed",
                            " deleted backup/before-the-accident",
                            " deleted schedule/etcd-daily");
            tab.follow("Sign out").awaitText("h1", "Sign in");
        }
    }

    private static void schedule(Tab tab) {
        tab.follow("Add a schedule").choose("Daily").awaitText("#preview", "At 03:00 every day (UTC)");
        tab.choose("offsite")
                .follow("Add the schedule")
                .awaitText("#backups", "Verified")
                .awaitText("#state", "Protected");
        tab.follow("Suspend etcd-daily").awaitText("#state", "Suspended");
        tab.follow("Resume etcd-daily").awaitText("#state", "Protected");
    }

    private void listObstacles(Tab tab) {
        tab.follow("Restore").choose("Another etcd").type("other", "sts/typo");
        tab.choose("The newest backup").type("before", TYPED_TIME.format(Instant.parse("2020-01-01T00:00:00Z")));
        tab.follow("Start the dry run")
                .awaitText("#obstacles", "BackupNotFound")
                .awaitText("#obstacles", "TargetNotFound");
        assertThat(tab.controls()).doesNotContain("Restore now");
        tab.follow("Repeat the dry run").awaitText("#obstacles", "TargetNotFound");
        assertThat(client.resources(EtcdRestore.class)
                        .inNamespace(namespace)
                        .list()
                        .getItems())
                .hasSize(1);
        tab.follow("Overview").follow(ETCD);
    }

    private static void restoreBeforeTheDrop(Tab tab) {
        tab.awaitText("#drop", "from 100 to 81")
                .follow("Restore the backup before the drop")
                .follow("Start the dry run");
        tab.awaitText("#plan", "1 lost, 20 recovered")
                .awaitText("#plan", "before-the-accident")
                .assertAccessible()
                .screenshot("dry-run");
        tab.type("confirm", "etc").follow("Restore now").awaitText("#problem", "Nothing was changed");
        tab.type("confirm", "etcd")
                .follow("Restore now")
                .awaitText("#members", "Old data")
                .awaitText("#state", "Completed");
        assertThat(tab.page().locator("#members tbody tr").allInnerTexts())
                .hasSize(ClusterRestoreFixture.MEMBERS)
                .allSatisfy(row -> assertThat(row).contains("Verified", "Restored data"));
        assertThat(tab.page().locator("#archives tbody tr").allInnerTexts())
                .hasSize(ClusterRestoreFixture.MEMBERS)
                .allSatisfy(row -> assertThat(row).containsPattern("(?s)Kept.*\\d [kM]B.*archive-"));
        tab.assertAccessible().screenshot("restore");
    }

    private void goBackAndDeleteArchives(Tab tab) {
        // The controller refuses if it cannot check the volumes. The user then asks again.
        withoutNewPods(() -> tab.follow("Go back to the old data")
                .type("confirm", "etcd")
                .follow("Go back to the old data")
                .awaitText("#preflight", "refused and touched nothing"));
        tab.follow("Go back to the old data").type("confirm", "etcd").follow("Go back to the old data");
        tab.awaitText("#state", "RolledBack").awaitText("#archives", "rolled-back-");
        assertThat(tab.text("#members")).contains("Old data").doesNotContain("Restored data");
        tab.follow("Delete the archives").type("confirm", "etcd").follow("Delete the archives");
        tab.awaitText("#archives tbody tr:nth-child(1)", "Deleted")
                .awaitText("#archives tbody tr:nth-child(2)", "Deleted")
                .awaitText("#archives tbody tr:nth-child(3)", "Deleted");
    }

    /** The controller is stopped meanwhile, so that the restore cannot end before the click. */
    private void cancel(Tab tab, Instant before) {
        tab.follow(ETCD).follow("Restore").choose("The newest backup").type("before", TYPED_TIME.format(before));
        tab.follow("Start the dry run").awaitText("#plan", "before-the-accident");
        scaleController(0);
        tab.type("confirm", "etcd")
                .follow("Restore now")
                .follow("Cancel the restore")
                .follow("Cancel the restore");
        scaleController(1);
        tab.awaitText("#state", "Cancelled");
        tab.follow("Delete this record").follow("Delete this record");
    }

    private void scaleController(int replicas) {
        client.apps()
                .deployments()
                .inNamespace("rekindle-system")
                .withName("rekindle-controller")
                .scale(replicas);
        Await.pollSlowly(
                "the controller to be scaled",
                Duration.ofMinutes(2),
                () -> client.pods()
                                .inNamespace("rekindle-system")
                                .list()
                                .getItems()
                                .size()
                        == replicas);
    }

    private void withoutNewPods(Runnable actions) {
        HowTo.run("""
                kubectl -n %1$s create quota no-new-pods --hard=pods=0
                kubectl -n %1$s wait quota/no-new-pods --for=jsonpath='{.status.used.pods}' --timeout=1m
                """.formatted(namespace));
        actions.run();
        HowTo.run("kubectl -n " + namespace + " delete quota no-new-pods");
    }

    private void restoreIntoNewCluster(Tab tab, List<EtcdKeyValue> expected) {
        try (PeerOperator _ = PeerOperator.start(client, namespace, OwnerLayout.STATEFUL_SET)) {
            tab.follow(ETCD)
                    .follow("Restore")
                    .choose("A backup")
                    .select("backup", "before-the-accident")
                    .choose("A new EtcdCluster");
            tab.type("newName", "copy")
                    .type("members", "1")
                    .follow("Start the dry run")
                    .awaitText("#plan", "Creates");
            tab.type("confirm", "copy").follow("Restore now").awaitText("#state", "Completed");
            List<EtcdKeyValue> copied = new EtcdPods(client, namespace, "copy", Optional.empty())
                    .member(0)
                    .await("to list its keys", api -> api.list(""), _ -> true);
            assertThat(copied).isEqualTo(expected);
        }
    }

    private void delete(Tab tab) {
        List<String> stored = store.keys();
        List<String> others = stored.stream()
                .filter(key -> !key.contains("before-the-accident"))
                .toList();
        assertThat(others).hasSizeLessThan(stored.size());
        tab.follow("Restores")
                .awaitText("#restores", "etcdcluster/copy")
                .follow("Overview")
                .follow(ETCD);
        tab.follow("Delete backup before-the-accident").awaitText("#confirmation", "is DELETED for good from offsite");
        tab.choose("Delete the record and the snapshot").follow("Delete backup");
        Await.pollSlowly(
                "the snapshot to be deleted",
                Duration.ofMinutes(2),
                () -> store.keys().equals(others));
        tab.follow("Delete schedule etcd-daily")
                .follow("Delete schedule")
                .awaitText("#schedules", "It has no schedule");
    }

    private List<EtcdKeyValue> keys(int member) {
        return etcd.member(member).await("to list its keys", api -> api.list(""), _ -> true);
    }

    private void assertAllMembersHave(List<EtcdKeyValue> expected) {
        assertThat(expected).isNotEmpty();
        for (int member = 0; member < ClusterRestoreFixture.MEMBERS; member++) {
            assertThat(keys(member)).as("keys of member %d", member).isEqualTo(expected);
        }
    }
}
