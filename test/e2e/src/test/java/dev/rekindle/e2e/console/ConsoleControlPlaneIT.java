package dev.rekindle.e2e.console;

import static dev.rekindle.e2e.console.ReportedCluster.verified;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.ReportedNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The pages of the cluster's own etcd. */
@ApiServer
class ConsoleControlPlaneIT {
    private static final String PAGE = "/etcds/rekindle-nodes/nodes/control-plane";
    private static final List<String> NODES = List.of("m1", "m2", "m3");

    @Test
    void showsNodesAndCommandsAndChangesOnlyWithTheVerb(KubernetesApi api) throws IOException {
        var cluster = ReportedCluster.install(api);
        try (var chromium = new Chromium();
                var nodes = new ReportedNodes(api, Path.of("../../config"))) {
            cluster.bind("rekindle-nodes", "manager", "rekindle-backup-manager", "{kind: User, name: manager}");
            try (var console = RunningConsole.withoutBrowser(
                            cluster.kubeconfig(api.admin(), "default"),
                            "-n",
                            "rekindle-nodes",
                            "--context",
                            "prod-eu");
                    Tab tab = console.signIn(chromium, Tab.Input.MOUSE)) {
                report(cluster, nodes);
                read(tab);
                change(tab, nodes);
            }
            nodes.report(
                    "LastRunFailed",
                    nodes.standing("m1", 2, 0, "problem: <b>no room</b>"),
                    nodes.standing("m2", 2, 6, ""));
            try (var console =
                            RunningConsole.withoutBrowser(cluster.kubeconfig(api.user("manager"), "rekindle-nodes"));
                    Tab tab = console.signIn(chromium, Tab.Input.MOUSE)) {
                assertThat(tab.open(PAGE).controls())
                        .contains("Restore")
                        .noneMatch(name -> name.matches("(Back up|Delete|Resume|Add).*"));
                assertThat(tab.text("#state"))
                        .contains(
                                "Failing",
                                "m1: <b>no room</b>",
                                "m2: it has not reported",
                                "losing the disks loses the cluster");
                assertThat(tab.post(PAGE + "/backup", Map.of()))
                        .startsWith("403 ")
                        .contains("backup-control-plane");
            }
        }
    }

    private static void report(ReportedCluster cluster, ReportedNodes nodes) {
        cluster.kubectl(
                "patch",
                "etcdbackupschedules.rekindle.dev/control-plane",
                "-n",
                "rekindle-nodes",
                "--type=merge",
                "-p",
                "spec: {schedule: '%d * * * *', template: {copies: [offsite]}, copyRetention: {keepDaily: 30}}"
                        .formatted(nodes.minutesAgo(5).atZone(ZoneOffset.UTC).getMinute()));
        for (String node : NODES) {
            for (int run = 1; run <= 2; run++) {
                nodes.backup(
                        node,
                        run,
                        verified(2 - run, 8_000 + run * 400).replace("offsite", "node")
                                + ", copies: [{destination: offsite, phase: Completed, attempts: 1}], "
                                + nodes.files(node, run, 300));
            }
        }
        String rest = "freeBytes: 53000000000, copies: [{destination: offsite, lastCopied: '%s'}]"
                .formatted(nodes.minutesAgo(5));
        nodes.report(
                "Scheduled",
                NODES.stream().map(node -> nodes.standing(node, 2, 0, rest)).toArray(String[]::new));
    }

    private static void read(Tab tab) {
        tab.open("/").awaitText("#etcds", "3 of 3 nodes").follow("control-plane");
        assertThat(tab.text("#node-m2")).contains("Protected", "with the node's files", "offsite");
        assertThat(tab.controls()).doesNotContain("Add a schedule");
        tab.screenshot("control-plane").assertAccessible().follow("Restore").assertAccessible();
        assertThat(tab.text("main")).contains("On m1", "On m3", "--join", "--recovery-file FILE --latest");
        assertThat(tab.press("Copy the command for m2").clipboard())
                .isEqualTo("/var/lib/rekindle/.rekindle-bin/rekindle node restore --latest");

        assertThat(tab.open(PAGE).follow("control-plane-m3-1").text("#facts")).contains("backup-1.files.tar.gz on m3");
        assertThat(tab.expand("Bring back a part").text("#recover"))
                .contains(
                        "ssh -- m3",
                        "kubectl rekindle recover --context=prod-eu -n NAMESPACE --from node-backup/backup-1.db");
        assertThat(tab.follow("Restore this backup").text("main"))
                .contains("On m3", "backup-1.db")
                .doesNotContain("On m1", "backup-2.db");
        assertThat(tab.open(PAGE + "/schedule").text("main"))
                .contains("kubectl rekindle schedule --context=prod-eu control-plane");
    }

    private static void change(Tab tab, ReportedNodes nodes) {
        String backups = ReportedNodes.API + "/etcdbackups/";
        tab.open(PAGE).follow("Back up now").awaitText("#state", "Waiting for a node");
        tab.open(PAGE + "/backup").type("node", "m2").type("name", "now").follow("Back up now");
        assertThat(nodes.get(backups + "now")
                        .at("/spec/source/controlPlane/nodeName")
                        .asText())
                .isEqualTo("m2");

        tab.open(PAGE)
                .follow("Delete backup control-plane-m1-1")
                .choose("Delete the record and")
                .follow("Delete backup");
        assertThat(nodes.get(backups + "control-plane-m1-1")
                        .at("/spec/deletionPolicy")
                        .asText())
                .isEqualTo("Delete");

        ObjectNode before = nodes.get(ReportedNodes.SCHEDULE).withObject("/spec");
        tab.follow("Suspend control-plane");
        assertThat(nodes.get(ReportedNodes.SCHEDULE).get("spec")).isEqualTo(before.put("suspend", true));
    }
}
