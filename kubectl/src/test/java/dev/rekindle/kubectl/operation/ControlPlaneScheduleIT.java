package dev.rekindle.kubectl.operation;

import static dev.rekindle.kubectl.operation.OperationFixture.assertFails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.common.keys.KeyPairText;
import dev.rekindle.common.keys.RecoveryFile;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.view.Resource;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.ReportedNodes;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The control plane's schedule, and the keys of its copies. The test reports in place of the nodes. */
@ApiServer
class ControlPlaneScheduleIT {
    private static final String DESTINATION = Cluster.API + "/etcdbackupdestinations/far";

    private final OperationFixture fixture;
    private final ReportedNodes nodes;

    ControlPlaneScheduleIT(KubernetesApi api, TestNamespace namespace) throws IOException {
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
    }

    @Core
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
    void keepsTheWindowUntilItIsSwitchedOff() {
        assertFails(fixture.admin("schedule control-plane --window 12h"), 40, "only with --continuous");
        schedule("--continuous --window 12h");
        schedule("--cron @daily");
        assertThat(nodes.get(ReportedNodes.SCHEDULE)
                        .at("/spec/continuous/window")
                        .asText())
                .isEqualTo("12h");
        schedule("--continuous=false");
        assertThat(nodes.get(ReportedNodes.SCHEDULE).get("spec").has("continuous"))
                .isFalse();
    }

    @Core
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

    @Core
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
}
