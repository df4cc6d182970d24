package dev.rekindle.kubectl.operation;

import static dev.rekindle.kubectl.operation.OperationFixture.assertFails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.common.keys.KeyPairText;
import dev.rekindle.common.keys.RecoveryFile;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.view.Resource;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Sampled;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.ApiUser;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.ReportedNodes;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for the cluster's own etcd. The test reports in place of the nodes. */
@ApiServer
@Sampled(oneIn = 4)
class ControlPlaneCommandsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String BACKUPS = ReportedNodes.API + "/etcdbackups/";
    private static final String DESTINATION = Cluster.API + "/etcdbackupdestinations/far";

    private final OperationFixture fixture;
    private final ReportedNodes nodes;

    ControlPlaneCommandsIT(KubernetesApi api, TestNamespace namespace) throws IOException {
        fixture = new OperationFixture(api, namespace);
        nodes = new ReportedNodes(api, Path.of("../config"));
    }

    @AfterEach
    void cleanUp() {
        nodes.close();
        fixture.plugin
                .admin()
                .resources(EtcdBackupDestination.class)
                .withName("far")
                .delete();
        fixture.plugin.admin().nodes().withName("only").delete();
    }

    @Test
    void showsEachNodeAndWhatWouldHinderARestore() {
        assertThat(status()).containsPattern("control-plane +Pending");
        backUp("m1", "m2", "m3");
        nodes.report("FirstBackupsUnderWay", nodes.standing("m1", 1, 0, ""), nodes.standing("new", 1, 0, ""));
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
                nodes.standing("m1", 2, 0, "copies: [{destination: far, missing: refused}]"),
                nodes.standing("m2", 2, 0, "problem: the disk is full"),
                nodes.standing("m3", 1, 6, ""));
        assertThat(status())
                .containsPattern("control-plane +Failing +1 of 3 nodes")
                .contains(
                        "m1: its newest backup has no copy in far: refused",
                        "m1: a certificate in its newest backup expires",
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
                .containsExactly(ControlPlaneNames.FINALIZER);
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
                command + "backup-2.db",
                "--join",
                "--recovery-file");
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

    @Test
    void changesOnlyWhatIsNamed() {
        JsonNode installed = nodes.get(ReportedNodes.SCHEDULE).get("spec");
        fixture.admin("delete schedule/control-plane -n rekindle-nodes --yes").orFail();
        schedule("--suspend=false");
        assertThat(nodes.get(ReportedNodes.SCHEDULE).at("/spec/retention")).isEqualTo(installed.get("retention"));

        schedule("--node-selector zone=a,disk=ssd --node-count 2 --keep-copies daily=30,last=0");
        schedule("--cron @daily --keep-last 12");

        JsonNode spec = nodes.get(ReportedNodes.SCHEDULE).get("spec");
        assertThat(spec.at("/template/source/controlPlane"))
                .isEqualTo(fixture.parse("nodeSelector: {zone: a, disk: ssd}\nnodeCount: 2"));
        assertThat(spec.get("retention").toString()).contains("\"keepLast\":12", "\"keepDaily\":7");
        assertThat(spec.get("copyRetention").toString())
                .contains("\"keepDaily\":30")
                .doesNotContain("keepLast");
        assertFails(fixture.admin("schedule control-plane --node-selector zone!=a"), 40, "KEY=VALUE");
        schedule("--node-selector=");
        assertThat(nodes.get(ReportedNodes.SCHEDULE).findValue("nodeSelector")).isNull();
    }

    @Test
    void writesTheKeysFirstAndCompletesAnInterruptedRun(@TempDir Path directory) throws Exception {
        createDestination();
        Path file = directory.resolve("prod.recovery");
        Path escrow = directory.resolve("prod.recovery.escrow");
        String flags = "--copy-to far --recovery-file " + file;
        String command = "schedule control-plane " + flags;
        assertFails(fixture.admin("schedule control-plane --copy-to far"), 40, "--recovery-file FILE");
        assertFails(fixture.admin(command + "/absent"), 40, "cannot write");
        assertFails(fixture.admin(command + " --node-count 99"), 40, "nodeCount");
        fixture.admin(command + " --dry-run").orFail();
        assertThat(directory).isEmptyDirectory();
        assertThat(offer().isMissingNode()).isTrue();
        assertThat(nodes.get(ReportedNodes.SCHEDULE).at("/metadata/generation").asInt())
                .isOne();

        assertThat(schedule(flags))
                .contains("Move " + escrow, "lost with the cluster")
                .doesNotContain("PRIVATE");
        RecoveryFile recovery = RecoveryFile.read(file);
        assertThat(recovery.location())
                .isEqualTo(
                        "s3://far/a%20b/control_plane/?endpoint=http://s3.store.svc:9000&region=eu-1&addressing=virtual-host");
        assertInCluster(file, escrow);
        JsonNode offered = offer();
        nodes.report("Scheduled", nodes.standing("m1", 1, 0, ""));
        assertThat(fixture.admin(command).orFail().out()).contains("unchanged");
        fixture.admin(command + ".escrow").orFail();
        assertFails(fixture.admin(command + ".new"), 40, "already has keys");

        // As if it had ended after the Secret, and then after the first file.
        createDestination();
        fixture.admin(command).orFail();
        assertThat(offer()).isEqualTo(offered);
        createDestination();
        fixture.plugin.admin().secrets().inNamespace("rekindle-nodes").delete();
        Files.move(escrow, directory.resolve("prod.recovery.old"));
        fixture.admin(command).orFail();
        assertInCluster(file, escrow);
        assertThat(RecoveryFile.read(file)).isEqualTo(recovery);

        assertFails(fixture.admin(command + ".old"), 40, "does not fit destination far");
        createDestination();
        Files.writeString(file, Files.readString(file).replace("s3://far", "s3://other"));
        assertFails(fixture.admin(command), 40, "does not fit destination far");
        Files.delete(file);
        assertFails(fixture.admin(command), 40, "is not the second key");
    }

    @Test
    void keepsTheKeysOfWhoeverWasFaster(@TempDir Path directory) {
        createDestination();
        var late = new CopyKeys(new Resource(nodes.get(DESTINATION)), directory.resolve("late"));
        schedule("--copy-to far --recovery-file " + directory.resolve("early"));
        JsonNode offered = offer();

        assertThatThrownBy(() -> late.apply(new NamespaceClient(fixture.plugin.admin(), "rekindle-nodes"), _ -> {}))
                .hasMessageContaining("changed in the meantime");
        assertThat(offer()).isEqualTo(offered);
    }

    private void assertInCluster(Path... files) throws Exception {
        JsonNode offer = offer();
        JsonNode secret = nodes.get("/api/v1/namespaces/rekindle-nodes/secrets/"
                + offer.get("signingSecretName").asText());
        for (int i = 0; i < files.length; i++) {
            RecoveryFile recovery = RecoveryFile.read(files[i]);
            assertThat(Files.getPosixFilePermissions(files[i])).isEqualTo(PosixFilePermissions.fromString("rw-------"));
            assertThat(KeyPairText.recipientsOf(recovery.decryptKeys().getFirst()))
                    .containsExactly(offer.at("/recipients/" + i).asText());
            assertThat(recovery.verifyKeys())
                    .containsExactly(offer.at("/trustedKeys/0").asText());
            assertThat(recovery.signKey())
                    .contains(new String(secret.at("/data/privateKey").binaryValue(), StandardCharsets.UTF_8));
        }
    }

    private void createDestination() {
        fixture.plugin
                .admin()
                .resources(EtcdBackupDestination.class)
                .withName("far")
                .delete();
        fixture.plugin.apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupDestination
                metadata: {name: far}
                spec:
                  namespaces: {from: Names, names: [none]}
                  s3: {bucket: far, prefix: a b/, region: eu-1, endpoint: 'http://s3.store.svc:9000', plainHttp: Allowed, addressing: VirtualHost, credentials: {from: Secret, secret: {name: s3}}}
                """);
    }

    private JsonNode offer() {
        return nodes.get(DESTINATION).at("/spec/controlPlane");
    }

    private String schedule(String flags) {
        CommandResult result = fixture.admin("schedule control-plane --timeout 1ms " + flags);
        assertFails(result, 10, "the schedule is saved, but no node has reacted");
        return result.out() + result.err();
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
