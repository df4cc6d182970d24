package dev.rekindle.kubectl;

import static dev.rekindle.kubectl.Reports.completed;
import static dev.rekindle.kubectl.Reports.minutesAgo;
import static dev.rekindle.kubectl.Reports.ready;
import static dev.rekindle.kubectl.Reports.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.ApiUser;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests {@code status}, {@code list} and {@code destinations}. */
@ApiServer
@Slow
class QueriesIT {
    private PluginFixture plugin;
    private Reports reports;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) {
        plugin = PluginFixture.installed(api, namespace);
        reports = new Reports(plugin);
    }

    @Test
    void showsEveryEtcdWorstFirst() {
        reports.etcds("bare", "broken", "late", "manual", "new", "paused", "restored", "wrecked", "failed");
        reports.statefulSet("good", "own-build", "");
        reports.statefulSet("web", "nginx", "");
        reports.statefulSet("scratch", "etcd", "rekindle.dev/backup: disabled");
        reports.backup("good-1", "good", reports.schedule("good", false, succeeded("good-1")), completed(10));
        reports.backup("good-0", "good", "", "phase: Failed, completionTime: " + minutesAgo(20));
        reports.restore("good", true, "phase: Preflight");
        reports.schedule("broken", false, ready("False", "\"no member\\e[2J answers\""));
        reports.schedule("late", false, "nextScheduleTime: " + minutesAgo(200));
        reports.schedule("new", false, "nextScheduleTime: " + minutesAgo(-5));
        reports.backup("paused-1", "paused", reports.schedule("paused", true, succeeded("paused-1")), completed(10));
        reports.backup("manual-1", "manual", "", completed(10));
        reports.backup("failed-1", "failed", "", "phase: Failed, message: the store is full");
        reports.backup("gone-1", "gone", "", completed(10));
        reports.restore("restored", false, "phase: Restoring");
        reports.restore("wrecked", false, "phase: Failed, terminal: true");

        assertThat(states())
                .containsExactly(
                        "broken Failing",
                        "failed Failing",
                        "late Failing",
                        "wrecked Failing",
                        "bare Unprotected",
                        "restored Restoring",
                        "manual Unscheduled manual-1",
                        "paused Suspended paused-1",
                        "new Pending",
                        "good Protected good-1",
                        "scratch OptedOut",
                        "gone Deleted gone-1");
        assertThat(plugin.run("status").orFail().out())
                .containsPattern("statefulset/good +Protected +good-1 +1\\dm +in 3h")
                .contains(
                        "3h late", "no member\\u001b[2J answers", "the store is full", "restore restored is Restoring");
    }

    @Test
    void showsRollbacksCrashesAndWhatCannotBeRestored() {
        for (String etcd : List.of("crashing", "hooked", "rolled-back", "undone")) {
            reports.etcds(etcd);
            reports.backup(etcd + "-1", etcd, reports.schedule(etcd, false, succeeded(etcd + "-1")), completed(10));
        }
        reports.backup("undone-before", "undone", "rekindle.dev/before-restore: undone", completed(5));
        reports.restore("rolled-back", false, "phase: RolledBack, terminal: true");
        reports.restore(
                "undone",
                false,
                "phase: RolledBack, terminal: true, undo: {possible: false, message: done, requestTime: "
                        + minutesAgo(1) + "}");
        StatefulSet set = plugin.admin()
                .apps()
                .statefulSets()
                .inNamespace(plugin.namespace())
                .withName("crashing")
                .get();
        plugin.admin()
                .resource(set.edit().withNewStatus().withReplicas(1).endStatus().build())
                .updateStatus();
        Pod pod = plugin.admin()
                .resource(new PodBuilder()
                        .withNewMetadata()
                        .withName("crashing-0")
                        .withNamespace(plugin.namespace())
                        .addToLabels("a", "b")
                        .addNewOwnerReference()
                        .withApiVersion("apps/v1")
                        .withKind("StatefulSet")
                        .withName("crashing")
                        .withUid(set.getMetadata().getUid())
                        .endOwnerReference()
                        .endMetadata()
                        .withSpec(set.getSpec().getTemplate().getSpec())
                        .build())
                .create();
        plugin.admin()
                .resource(pod.edit()
                        .editStatus()
                        .addNewContainerStatus()
                        .withName("main")
                        .withReady(false)
                        .withRestartCount(5)
                        .endContainerStatus()
                        .endStatus()
                        .build())
                .updateStatus();
        reports.create(
                "EtcdBackupPolicy",
                "hooks",
                "namespaces: {from: All}, destination: {name: any}",
                "notRestorable: [{etcd: " + plugin.namespace() + "/StatefulSet/hooked, message: it has a hook}]");
        try {
            assertThat(states())
                    .containsExactly(
                            "crashing Failing crashing-1",
                            "rolled-back Failing rolled-back-1",
                            "hooked Protected hooked-1",
                            "undone Protected undone-1");
            assertThat(plugin.run("status").orFail().out())
                    .contains(
                            "pod crashing-0 crashes",
                            "restore undone is RolledBack",
                            "cannot be restored in place: it has a hook");
        } finally {
            plugin.admin().resources(EtcdBackupPolicy.class).withName("hooks").delete();
        }
    }

    @Test
    void countsNeitherDeletedNorUncheckedBackupsAsVerified() {
        reports.etcds("emptied", "older", "found");
        reports.schedule("emptied", false, succeeded("deleted"));
        reports.backup("older-1", "older", reports.schedule("older", false, succeeded("deleted")), completed(70));
        String discovered =
                ", discovered: {backupUid: a, time: " + minutesAgo(1) + "}, verification: [{layer: Structure, result: ";
        reports.backup("checked", "found", "", completed(20) + discovered + "Passed}]");
        reports.backup("unchecked", "found", "", completed(10) + discovered + "Skipped}]");

        assertThat(states())
                .containsExactly("emptied Unprotected", "found Unscheduled checked", "older Protected older-1");
    }

    @Test
    void showsTenantsTheirNamespaceAndWhatWasNotChecked() {
        ApiUser manager = plugin.tenant("anna", "rekindle-backup-manager");
        ApiUser restorer = plugin.tenant("ben", "rekindle-restorer");
        reports.backup("one", "etcd", "", completed(10));

        CommandResult status = plugin.runAs(manager, "status").orFail();

        assertThat(status.out())
                .containsPattern("statefulset/etcd +Unscheduled +one")
                .hasLineCount(2);
        assertThat(status.err())
                .contains(
                        "only namespace " + plugin.namespace(),
                        "statefulsets, the controller",
                        "next: kubectl rekindle schedule statefulset/etcd");
        assertThat(plugin.runAs(restorer, "status").out()).contains("Unknown");
    }

    @Core
    @Test
    void reportsControllerDestinationsAndPolicies() {
        reports.create(
                "EtcdBackupDestination",
                "queries",
                "pvc: {claimName: any}, namespaces: {from: Names, names: [a, b]}",
                ready("False", "no claim"));
        reports.create(
                "EtcdBackupPolicy",
                "queries",
                "destination: {name: queries}, namespaces: {from: All}",
                "troubles: [{etcd: %s/EtcdCluster/prod, message: needs a login}], unprotected: [{etcd: other/StatefulSet/x, message: no labels}]"
                        .formatted(plugin.namespace()));
        try {
            assertThat(plugin.run("status", "-n", plugin.namespace()).out())
                    .contains(
                            "the controller has no ready pod",
                            "destination queries: no claim",
                            "etcdcluster/prod: needs a login")
                    .doesNotContain("no labels");
            assertThat(plugin.run("status").out()).containsPattern("other +statefulset/x +Unprotected");
            assertThat(plugin.run("destinations").out()).containsPattern("queries +no +- +a,b +no claim");
        } finally {
            plugin.kubectl("delete", "etcdbackupdestinations.rekindle.dev,etcdbackuppolicies.rekindle.dev", "queries");
        }
    }

    @Core
    @Test
    void listsDestinationsForTenants() {
        ApiUser tenant = plugin.tenant("anna", "rekindle-backup-creator");
        assertThat(plugin.run("destinations", "-n", plugin.namespace()).err())
                .contains("kubectl rekindle enable " + plugin.namespace());
        plugin.apply(
                "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: rekindle-destinations}\ndata: {local: NotReady, offsite: Ready}");

        CommandResult result = plugin.runAs(tenant, "destinations").orFail();

        assertThat(result.out().lines()).containsExactly("NAME      READY", "local     no", "offsite   yes");
        assertThat(result.err()).contains("--to offsite");
    }

    @Test
    void listsBackupsOldestFirst() {
        assertThat(plugin.run("list").orFail().err()).startsWith("No backups in namespace");
        assertThat(plugin.run("list", "-ojson").json().get("items")).isEmpty();
        reports.backup("a", "etcd", "", completed(10) + ", message: \"x\\x9b\\u202e\"");
        reports.backup("b", "etcd", "", completed(20));
        reports.backup("c", "my-etcd", "", "phase: Running");

        JsonNode json = plugin.run("list", "sts/etcd", "-o", "json").json();
        assertThat(json.findValuesAsText("name")).containsExactly("b", "a");
        assertThat(json.at("/items/1/message").asText()).isEqualTo("x\u009b\u202e");
        assertThat(Instant.parse(json.at("/items/0/time").asText())).isInThePast();
        String yaml = plugin.run("list", "etcd", "-o", "yaml").out();
        assertThat(yaml).doesNotContain("\u009b", "\u202e");
        assertThat(new KubernetesSerialization().unmarshal(yaml, JsonNode.class))
                .isEqualTo(json);
        assertThat(plugin.run("list").err()).contains("restore a --into statefulset/etcd");
        assertThat(plugin.run("list", "-A", "-n", "default").out())
                .containsPattern(plugin.namespace() + " +c +statefulset/my-etcd +Running +no");
    }

    private List<String> states() {
        return plugin.run("status", "-n", plugin.namespace(), "-o", "json")
                .orFail()
                .json()
                .path("etcds")
                .valueStream()
                .map(etcd -> String.join(
                                " ",
                                etcd.path("etcd").asText().replace("statefulset/", ""),
                                etcd.path("state").asText(),
                                etcd.at("/lastVerified/name").asText())
                        .strip())
                .toList();
    }
}
