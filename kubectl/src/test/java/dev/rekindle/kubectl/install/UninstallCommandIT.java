package dev.rekindle.kubectl.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.ApiUser;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@ApiServer(audit = ApiServer.Audit.SERVICE_ACCOUNTS)
@Slow
class UninstallCommandIT extends InstallFixture {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final ObjectId CLAIM = ObjectKind.CLAIM.named(SYSTEM, "etcd-backups");
    private static final String TEMPLATE =
            "{source: {statefulSet: {name: etcd}}, destination: {name: default}, deletionPolicy: Delete}";
    private static final String STARTED = "{phase: Restoring, token: 0123456789abcdef0123456789abcdef}";

    private final KubernetesApi server;

    UninstallCommandIT(KubernetesApi server, TestNamespace namespace) {
        super(server, namespace);
        this.server = server;
    }

    @BeforeEach
    void installFirst() {
        installProtected();
    }

    @Core
    @Test
    void retainsBackupsBeforeAndAfterControllerStops() {
        ObjectId early = createBackup("early");
        create(
                ObjectKind.SCHEDULE,
                "{name: hourly, namespace: NS}",
                "spec: {schedule: '7 * * * *', template: " + TEMPLATE + "}");
        ObjectId pod = createControllerPod();
        ApiUser user = auditedUser();

        var uninstall = CompletableFuture.supplyAsync(() -> plugin.runAs(user, "uninstall"));
        awaitScaleDown(uninstall);
        assertThat(get(early).text("/spec/deletionPolicy")).isEqualTo("Retain");
        ObjectId late = createBackup("late");
        plugin.controller()
                .resources(EtcdBackup.class)
                .inNamespace(namespace)
                .withName("early")
                .patch(PatchContext.of(PatchType.JSON_MERGE), """
                {"metadata": {"annotations": {"rekindle.dev/retention-removes": "Delete"}}, "spec": {"deletionPolicy": "Delete"}}""");
        api.delete(pod);

        assertThat(uninstall.join().orFail().out())
                .contains("2 unfinished EtcdBackups", CLAIM.toString(), "EtcdBackupDestination default", "8 CRDs");
        assertRetained(early);
        assertRetained(late);
        assertOnlyBackupsRemain();
        plugin.runAs(user, "uninstall", "--definitions").orFail();
        assertThat(writes())
                .startsWith("update etcdbackups", "update deployments")
                .containsSubsequence(
                        "delete deployments",
                        "delete clusterroles",
                        "delete validatingadmissionpolicies",
                        "delete customresourcedefinitions")
                .doesNotContain("delete etcdbackups", "delete persistentvolumeclaims", "delete namespaces");
        assertThat(api.all(ObjectKind.BACKUP)).isEmpty();
    }

    @Test
    void upgradesAndRemovesDrills() {
        ObjectId priority = new ObjectKind("scheduling.k8s.io/v1", "PriorityClass").named("", "rekindle-drill");
        assertThat(api.exists(ObjectId.DRILL_BINDING)).isFalse();
        install("--drills").orFail();
        api.delete(priority);
        install().orFail();
        assertThat(api.exists(priority)).isTrue();
        ObjectId drill = create(
                ObjectKind.DRILL,
                "{name: prod, namespace: NS, finalizers: [rekindle.dev/drill]}",
                "spec: {source: {pointInTime: {cluster: prod}}}");
        String spec = "spec: {containers: [{name: etcd, image: etcd}]}";
        ObjectId etcd = create(ObjectKind.POD, "{name: etcd-0, namespace: NS}", spec);
        create(
                ObjectKind.POD,
                "{name: prod-drill-a, namespace: NS, labels: {app.kubernetes.io/name: rekindle-drill}}",
                spec);
        markControllerReady();
        setStatus(drill, "{pinned: {token: a, replay: {revision: 7}}}");

        assertFails(plugin.run("uninstall", "--timeout=0"), 10, drill + " to finish");
        setStatus(drill, "{pinned: {token: a}}");
        plugin.run("uninstall").orFail();

        assertThat(api.list(ObjectKind.POD, namespace))
                .extracting(ApiObject::id)
                .containsExactly(etcd);
        assertOnlyBackupsRemain();
    }

    @Tag("soak")
    @Test
    void removesDefinitionsWithControllerAlreadyGone() {
        createBackup("kept");
        api.delete(createBackup("being-deleted"));
        setStatus(createRestore(), "{phase: Completed, terminal: true}");
        edit(
                CLAIM,
                json -> json.withArray("/metadata/ownerReferences")
                        .addObject()
                        .put("apiVersion", "rekindle.dev/v1alpha1")
                        .put("kind", "EtcdBackupDestination")
                        .put("name", "default")
                        .put("uid", "1"));
        api.delete(ObjectId.CONTROLLER);

        assertThat(plugin.runAs(auditedUser(), "uninstall", "--definitions")
                        .orFail()
                        .out())
                .contains("stay in the claim etcd-backups");

        assertThat(writes()).startsWith("update etcdbackups").endsWith("delete customresourcedefinitions");
        assertThat(api.all(ObjectKind.CRD)).noneMatch(crd -> crd.name().endsWith("rekindle.dev"));
        assertThat(get(CLAIM).items("/metadata/ownerReferences")).isEmpty();
        assertOnlyBackupsRemain();
    }

    @Tag("soak")
    @Test
    void completesInterruptedRuns() {
        ObjectId backup = createBackup("running");
        setStatus(backup, "{phase: Running}");
        markControllerReady();
        ObjectId controller = createControllerPod();
        ObjectId volume = create(
                ObjectKind.POD,
                "{name: volume, namespace: rekindle-system, labels: {app.kubernetes.io/name: rekindle-volume}}",
                "spec: " + get(controller).json().path("spec"));

        assertFails(plugin.run("uninstall", "--definitions", "--timeout=0"), 10, backup + " to finish");
        assertThat(get(ObjectId.CONTROLLER).text("/spec/replicas")).isEqualTo("1");
        setStatus(backup, "{phase: Completed, terminal: true}");
        for (ObjectId pod : List.of(controller, volume)) {
            assertFails(plugin.run("uninstall", "--definitions", "--timeout=0"), 10, pod + " to stop");
            api.delete(pod);
        }
        plugin.run("uninstall").orFail();

        assertRetained(backup);
        assertOnlyBackupsRemain();
    }

    @Tag("soak")
    @Test
    void keepsControllerForRestoreThatStartsMeanwhile() {
        ObjectId pod = createControllerPod();
        var uninstall = CompletableFuture.supplyAsync(() -> plugin.run("uninstall"));
        awaitScaleDown(uninstall);
        setStatus(createRestore(), STARTED);
        api.delete(pod);

        assertFails(uninstall.join(), 30, "has not ended");
        assertThat(get(ObjectId.CONTROLLER).text("/spec/replicas")).isEqualTo("1");

        api.delete(ObjectId.CONTROLLER);
        assertFails(plugin.runAs(auditedUser(), "uninstall"), 30, "start the controller");
        assertThat(writes()).isEmpty();
    }

    @Tag("soak")
    @Test
    void removesOptionalFoldersAfterFinalBackup() {
        plugin.kubectl("apply", "--server-side", "-f", "../test/e2e/src/test/resources/etcdclusters.yaml");
        for (String folder : List.of("clients", "final-backup", "upgrade-backup", "namespace")) {
            plugin.kubectl("apply", "--server-side", "-n", namespace, "-k", "../config/" + folder);
        }
        ObjectId enabled = create(ObjectKind.NAMESPACE, "{name: NS, labels: {rekindle.dev/restore: enabled}}", "");
        ObjectId living = createCluster("living");
        ObjectId deleted = createCluster("deleted");
        api.delete(deleted);
        plugin.kubectl("apply", "-n", namespace, "-k", "../config/quota");

        assertFails(plugin.run("uninstall"), 30, "waits for its final backup");
        edit(deleted, json -> json.withObject("/metadata").remove("annotations"));
        plugin.run("uninstall").orFail();

        assertThat(get(living).items("/metadata/finalizers").map(JsonNode::asText))
                .containsExactly("example.com/other");
        assertThat(get(enabled).label("rekindle.dev/restore")).isEmpty();
        assertOnlyBackupsRemain();
    }

    @Tag("soak")
    @Test
    void keepsNamespaceForEncryptionKey() {
        purge(get(CLAIM));
        ObjectId key = create(ObjectKind.SECRET, "{name: key, namespace: rekindle-system}", "");

        assertThat(plugin.run("uninstall", "--definitions", "-o", "json")
                        .orFail()
                        .out())
                .startsWith("{")
                .contains(key.toString());
        assertThat(get(ObjectId.SYSTEM_NAMESPACE).isDeleted()).isFalse();
    }

    private void awaitScaleDown(CompletableFuture<CommandResult> uninstall) {
        Await.pollSlowly(
                "the controller to be scaled down",
                TIMEOUT,
                () -> uninstall.isDone()
                        || get(ObjectId.CONTROLLER).text("/spec/replicas").equals("0"));
        assertThat(uninstall).isNotDone();
    }

    private void assertRetained(ObjectId id) {
        ApiObject backup = get(id);
        assertThat(backup.text("/spec/deletionPolicy")).isEqualTo("Retain");
        assertThat(backup.annotation("rekindle.dev/retention-removes")).isEmpty();
        assertThat(backup.items("/metadata/finalizers")).isEmpty();
    }

    private void assertOnlyBackupsRemain() {
        assertThat(List.of(get(CLAIM), get(ObjectId.SYSTEM_NAMESPACE))).noneMatch(ApiObject::isDeleted);
        assertThat(Stream.of(ObjectKind.POLICY, ObjectKind.SCHEDULE, ObjectKind.RESTORE, ObjectKind.DRILL)
                        .map(api::all))
                .allMatch(List::isEmpty);
        assertThat(
                        plugin.kubectl(
                                "get",
                                "-A",
                                "-o",
                                "name",
                                "deploy,sa,netpol,quota,priorityclasses,roles,rolebindings,clusterroles,clusterrolebindings,"
                                        + "validatingadmissionpolicies,validatingadmissionpolicybindings,mutatingadmissionpolicies,mutatingadmissionpolicybindings"))
                .doesNotContain("rekindle");
    }

    private ObjectId createBackup(String name) {
        return create(
                ObjectKind.BACKUP,
                "{name: " + name + ", namespace: NS, finalizers: [rekindle.dev/backup]}",
                "spec: " + TEMPLATE);
    }

    private ObjectId createRestore() {
        return create(
                ObjectKind.RESTORE,
                "{name: restore, namespace: NS, finalizers: [rekindle.dev/restore]}",
                "spec: {source: {backup: {name: kept}}, target: {statefulSet: {name: etcd}}}");
    }

    private ObjectId createCluster(String name) {
        return create(
                new ObjectKind("operator.etcd.io/v1alpha1", "EtcdCluster"),
                "{name: " + name
                        + ", namespace: NS, annotations: {rekindle.dev/final-backup: default}, finalizers: [example.com/other, rekindle.dev/final-backup]}",
                "spec: {size: 1, version: v3.6.16}");
    }

    private ApiUser auditedUser() {
        return server.user(namespace, "system:masters", "system:serviceaccounts");
    }

    /** Returns the kinds of the audited user's writes, in the order of their first use. */
    private List<String> writes() {
        return server.calls(namespace).stream()
                .filter(call -> !Set.of("get", "list").contains(call.verb()))
                .map(call -> call.verb() + " " + call.resource())
                .distinct()
                .toList();
    }
}
