package dev.rekindle.e2e.nodes;

import static dev.rekindle.e2e.nodes.HandMadeCluster.WORKER;
import static dev.rekindle.e2e.nodes.KubeadmCluster.answering;
import static dev.rekindle.e2e.nodes.KubeadmCluster.joinCommand;
import static dev.rekindle.e2e.nodes.KubeadmCluster.page;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.RunningCommand;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Loses three nodes that run haproxy as a static pod, and whose kubelets' directories are links. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubeadmThreeNodesHaproxyIT {
    private static final List<String> NODES = List.of("m1", "m2", "m3");

    private final HandMadeCluster cluster = new HandMadeCluster();
    private final KubeadmCluster machines = cluster.machines();

    @BeforeAll
    void start() throws IOException {
        cluster.start("m1", "m2", "m3", WORKER);
        NODES.forEach(node -> cluster.run(node, "link_kubelet_directory; add_haproxy 198.18.37.1{1,2,3}"));
        cluster.run("m1", "init 'controlPlaneEndpoint: api.rekindle.test:8443'; share_keys");
        cluster.run(WORKER, "join");
        cluster.run("m2", "join_control_plane");
        cluster.run("m3", "join_control_plane");
        machines.fill("m1");
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    @Order(1)
    void comesBackOnThreeEmptyDisks() {
        machines.backUpToBucket("m1", "m2");
        // As in the DaemonSet's pod, where the link leads nowhere.
        assertThat(cluster.run("m3", """
                mkdir /run/host; cp $OUTSIDE/{operator.pub,escrow.pub,sign.key} .
                unshare --mount bash -ec 'mount --rbind / /run/host; mount --make-rprivate /; mount -t tmpfs none /var/lib/large-disk; %s --node-root /run/host'
                """.formatted(page("Keep backups off the node", 1)))
                        .out())
                .doesNotContain("warning", "left out");
        NODES.forEach(node -> machines.hack("cluster", "power-off", node));
        NODES.forEach(cluster::wipe);

        try (RunningCommand first = machines.start("m3", answering("yes", page("Restore on empty machines", 0)))) {
            String join = joinCommand(first);
            cluster.follow("the second node", "m2", join);
            cluster.follow(
                    "the first node", "m3", first.await(KubeadmCluster.TIMEOUT).orFail());
            assertThat(cluster.follow("the third node", "m1", join).out()).contains("(3 of 3)", ":8443 answers");
        }

        cluster.assertWorks("m3");
    }

    @Test
    @Order(2)
    void replacesADeletedNode() {
        machines.hack("cluster", "power-off", "m2");
        cluster.run("m1", "kubectl delete node m2");
        cluster.wipe("m2");

        assertThat(cluster.follow(
                                "a deleted Node", "m2", page("One node is lost", 0) + " --recovery-file prod.recovery")
                        .out())
                .contains("(3 of 3)");

        cluster.assertWorks("m2");
    }

    @Test
    @Order(3)
    void replacesANodeAtANewAddress() {
        machines.hack("cluster", "power-off", "m2");
        cluster.wipe("m4");

        assertThat(cluster.follow(
                                "a new machine",
                                "m4",
                                page("One node is lost", 0) + " --recovery-file prod.recovery --replace m2")
                        .out())
                .contains("m1, m3, m4 (3 of 3)", "delete node m2");

        cluster.assertWorks("m4");
    }

    @Test
    @Order(4)
    void movesAMemberWhileTheOthersServe() {
        cluster.run("m1", "change_address 198.18.37.21; pkill -KILL -x etcd");
        String next = machines.tryRun("m1", page("One node is lost", 0) + " -o json")
                .json()
                .at("/error/next")
                .asText();

        CommandResult moved = cluster.follow(
                "a changed address", "m1", next.replaceFirst(".*run: (rekindle node rejoin \\S+ \\S+)\\. .*", "$1"));

        assertThat(moved.out()).contains("(3 of 3)");
        cluster.assertWorks("m1");
    }
}
