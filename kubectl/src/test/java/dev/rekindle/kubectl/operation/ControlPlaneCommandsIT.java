package dev.rekindle.kubectl.operation;

import static dev.rekindle.kubectl.operation.OperationFixture.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.ApiUser;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.ReportedNodes;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The commands for the cluster's own etcd. The test reports in place of the nodes. */
@ApiServer
@Core
class ControlPlaneCommandsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String BACKUPS = ReportedNodes.API + "/etcdbackups/";

    private final OperationFixture fixture;
    private final ReportedNodes nodes;

    ControlPlaneCommandsIT(KubernetesApi api, TestNamespace namespace) throws IOException {
        fixture = new OperationFixture(api, namespace);
        nodes = new ReportedNodes(api, Path.of("../config"));
    }

    @AfterEach
    void cleanUp() {
        nodes.close();
        fixture.plugin.admin().nodes().withName("only").delete();
    }

    @Test
    void showsEachNodeAndWhatWouldHinderARestore() {
        assertThat(status()).containsPattern("control-plane +Pending");
        backUp("m1", "m2", "m3");
        nodes.report("FirstBackupsUnderWay", nodes.standing("m1", 1, 0, ""), "{name: new}");
        assertThat(status())
                .containsPattern("control-plane +Pending +1 of 2 nodes")
                .contains("losing the disks loses the cluster");

        editSchedule(Map.of("template", Map.of("copies", List.of("far"))));
        String copied = "copies: [{destination: far, lastCopied: '" + nodes.minutesAgo(10) + "'}]";
        nodes.report(
                "Scheduled",
                nodes.standing("m1", 1, 0, copied),
                nodes.standing("m2", 1, 0, ""),
                nodes.standing("m3", 1, 0, ""));
        assertThat(status())
                .containsPattern("control-plane +Protected +3 of 3 nodes, newest 1\\dm, far 1\\dm")
                .containsPattern("node/m3 +Protected +control-plane-m3-1")
                .doesNotContain("control-plane:");

        nodes.backup("m1", 2, completed(5) + nodes.files("m1", 2, 20));
        nodes.backup("m2", 2, completed(5) + "node: {name: m2, files: [{path: /a.db, size: 1}]}");
        nodes.report(
                "Scheduled",
                nodes.standing(
                        "m1",
                        2,
                        0,
                        "copies: [{destination: far, missing: refused}], walGap: the WAL is short, gaps: [a key is missing]"),
                nodes.standing("m2", 2, 0, "problem: the disk is full"),
                nodes.standing("m3", 1, 6, ""));
        assertThat(status())
                .containsPattern("control-plane +Failing +1 of 3 nodes")
                .contains(
                        "m1: its newest backup has no copy in far: refused",
                        "m1: a certificate in its newest backup expires",
                        "m1: the WAL is short; back up more often",
                        "m1: a key is missing",
                        "m2: the disk is full",
                        "m2: its newest backup lacks",
                        "m3: it has not reported since",
                        "there is no copy yet");
        assertThat(fixture.admin("status -n rekindle-nodes -o json")
                        .json()
                        .at("/etcds/0/controlPlane/nodes")
                        .findValuesAsText("state"))
                .containsExactly("Protected", "Failing", "Failing");
    }

    @Test
    void leavesTenantsAndTheirEtcdOfTheSameNameAlone() {
        backUp("m1");
        assertThat(fixture.admin("list control-plane").out())
                .containsPattern("control-plane-m1-1 +control-plane .* node/m1");
        for (String command : List.of("status", "status -o json", "list")) {
            CommandResult result = fixture.run("backup-manager", command).orFail();
            assertThat(result.out() + result.err())
                    .doesNotContain("control-plane ", "control-plane:", "controlPlane", "rekindle-nodes");
        }
        assertFails(fixture.run("backup-manager", "backup control-plane"), 10, "forbidden");
        assertFails(fixture.admin("backup control-plane -n default"), 40, "statefulset/control-plane");

        fixture.run("backup-manager", "backup sts/control-plane --name mine").orFail();
        assertThat(fixture.admin("list control-plane").out()).contains("mine").doesNotContain("node/m1");

        fixture.plugin.apply("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: watcher, namespace: rekindle-nodes}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: rekindle-viewer}
                subjects: [{kind: User, name: watcher}]
                """);
        ApiUser watcher = fixture.plugin.tenant("watcher", "rekindle-viewer");
        Await.until(
                "the control plane to show",
                TIMEOUT,
                () -> fixture.plugin.runAs(watcher, "status").out().contains("rekindle-nodes"));
    }

    @Test
    void saysWhyThereAreNoBackups() {
        nodes.close();
        fixture.plugin.apply("apiVersion: v1\nkind: Node\nmetadata: {name: only}\nspec: {providerID: 'aws:///a/i-1'}");
        assertThat(status()).contains("control-plane: the provider holds this etcd");
        assertFails(fixture.admin("backup control-plane"), 30, "the provider holds this etcd");

        fixture.plugin
                .admin()
                .nodes()
                .withName("only")
                .accept(node -> node.getMetadata()
                        .setLabels(Map.of("node.openshift.io/os_id", "rhcos", "node-role.kubernetes.io/master", "")));
        Await.until(
                "the hint",
                TIMEOUT,
                () -> status().contains("not installed; run: kubectl rekindle install --control-plane"));
        assertFails(fixture.admin("schedule control-plane"), 30, "install --control-plane");
    }

    @Test
    void backsUpAndDeletesThroughTheNode() {
        nodes.report("Scheduled", nodes.standing("m2", 1, 0, ""));
        assertFails(fixture.admin("backup control-plane --node typo"), 40, "no node 'typo'");
        assertFails(fixture.admin("backup control-plane --to far"), 40, "--to does not apply");
        assertFails(fixture.admin("backup sts/etcd --node m2"), 40, "only for control-plane");
        assertFails(
                fixture.admin("backup control-plane --node m2 --name now --wait --timeout 1ms"),
                10,
                "no node has reacted",
                "get pods -n rekindle-nodes");
        assertThat(nodes.get(BACKUPS + "now").at("/spec/source"))
                .hasToString("{\"controlPlane\":{\"nodeName\":\"m2\"}}");

        nodes.setStatus(BACKUPS + "now", completed(0) + nodes.files("m2", 7, 300));
        assertFails(fixture.admin("wait now"), 40, "with -n rekindle-nodes");
        assertThat(fixture.admin("wait now -n rekindle-nodes").orFail().out())
                .contains("on node m2: /var/lib/rekindle/backup-7.db");

        backUp("m1");
        String delete = "delete control-plane-m1-1 -n rekindle-nodes ";
        assertThat(fixture.admin(delete + "--dry-run").out()).contains("lists it again");
        assertFails(
                fixture.admin(delete + "--snapshot delete --yes --timeout 1ms"),
                10,
                "DELETED for good from node m1",
                "still being deleted");
        JsonNode deleted = nodes.get(BACKUPS + "control-plane-m1-1");
        assertThat(deleted.at("/spec/deletionPolicy").asText()).isEqualTo("Delete");
        assertThat(deleted.at("/metadata/finalizers"))
                .map(JsonNode::asText)
                .containsExactly(MetadataKeys.BACKUP_FINALIZER);
    }

    @Test
    void refusesRestoresWithTheCommandsForTheNodes() {
        backUp("m1", "m2");
        nodes.backup("m1", 2, completed(5) + nodes.files("m1", 2, 300));
        String command = "/var/lib/rekindle/.rekindle-bin/rekindle node restore --from /var/lib/rekindle/";

        assertFails(
                fixture.admin("restore --into control-plane"),
                40,
                "on m1",
                "on m2",
                "node restore --latest",
                "--join",
                "--recovery-file");
        assertThat(fixture.admin("restore --into control-plane --before 2099-01-01T00:00Z")
                        .err())
                .contains("node restore --latest --before 2099-01-01T00:00:00Z")
                .doesNotContain(command);
        CommandResult named = fixture.admin("restore control-plane-m1-1 --into sts/etcd --replace");
        assertFails(named, 40, "cannot be restored into statefulset/etcd", command + "backup-1.db");
        assertThat(named.err()).doesNotContain("on m2", "backup-2.db");
        assertFails(fixture.admin("restore --latest --of rekindle-nodes/control-plane --into sts/etcd"), 40, "on m2");
        assertFails(
                fixture.run("restorer", "restore --into control-plane"),
                40,
                "cannot be listed",
                "node restore --latest");
        assertThat(fixture.namespace.visible(EtcdRestore.class)).isEmpty();
    }

    private void editSchedule(Map<String, ?> spec) {
        var namespace = new NamespaceClient(fixture.plugin.admin(), "rekindle-nodes");
        namespace.patch(namespace.require(EtcdBackupSchedule.class, "control-plane"), Map.of("spec", spec));
    }

    private void backUp(String... names) {
        Stream.of(names).forEach(node -> nodes.backup(node, 1, completed(10) + nodes.files(node, 1, 300)));
    }

    private String completed(int minutesAgo) {
        return "phase: Completed, terminal: true, completionTime: '%s', %s, "
                .formatted(nodes.minutesAgo(minutesAgo), nodes.ready(true, "Completed"));
    }

    private String status() {
        return fixture.admin("status").orFail().out();
    }
}
