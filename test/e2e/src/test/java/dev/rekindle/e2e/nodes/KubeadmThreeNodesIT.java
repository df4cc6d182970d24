package dev.rekindle.e2e.nodes;

import static dev.rekindle.e2e.nodes.KubeadmCluster.TIMEOUT;
import static dev.rekindle.e2e.nodes.KubeadmCluster.answering;
import static dev.rekindle.e2e.nodes.KubeadmCluster.awaitOutput;
import static dev.rekindle.e2e.nodes.KubeadmCluster.joinCommand;
import static dev.rekindle.e2e.nodes.KubeadmCluster.page;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.RunningCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the page on static pods on three real kubeadm nodes. The tests share the nodes, and the last ones destroy them. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubeadmThreeNodesIT {
    private static final List<String> NODES = List.of("m1", "m2", "m3");
    private static final String RESTORE = page("Restore", 0);
    private static final String REBUILD = answering("yes", page("Restore on empty machines", 0));

    private final KubeadmCluster cluster = new KubeadmCluster();

    @BeforeAll
    void start() throws IOException {
        cluster.up(3);
        NODES.forEach(node -> cluster.run(node, page("Back up", 0)));
        cluster.backUpToBucket("m1", "m2", "m3");
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    @Order(1)
    void restoresLostDataThenRollsBackAndUndoes() {
        cluster.loseData("m1", "m2", "m3");
        restore("data lost", answering("yes", RESTORE), NODES);
        cluster.run("m1", "kubectl create configmap later");
        restore("rollback", answering("roll back", RESTORE), NODES.reversed());

        long started = System.nanoTime();
        NODES.parallelStream().forEach(node -> cluster.run(node, answering("yes", page("Undo", 0))));

        System.out.printf(
                "undo: %d s%n", Duration.ofNanos(System.nanoTime() - started).toSeconds());
        cluster.run("m1", "kubectl delete configmap later");
        assertRestored(NODES);
    }

    @Test
    @Order(2)
    void refusesToRestoreOneLostNodeAndRejoinsIt() {
        cluster.run("m1", "kubectl create configmap later");
        cluster.loseData("m2");
        rejoin("m2", "data", answering("yes", RESTORE));
        cluster.wipe("m3");
        rejoin("m3", "disk", REBUILD);

        cluster.run("m3", "kubectl delete configmap later");
        assertRestored(NODES);
    }

    @Test
    @Order(3)
    void leavesNoKeyOrSecretInTheBucket() {
        String search = """
                { for key in /etc/kubernetes/pki/{ca,etcd/ca,front-proxy-ca,sa}.key; do sed -n 3p $key; done
                  sed -n 's/.*secret: "\\(.*\\)".*/\\1/p' /etc/kubernetes/encryption/config.yaml
                  echo %s; printf %1$s | base64; echo kube-root-ca.crt; } >wanted
                found() { for file; do gzip -dcf "$file" | grep -aoFf wanted || true; done | sort -u | wc -l; }
                """.formatted(KubeadmCluster.CANARY);
        cluster.run("m1", """
                aws() { curl -fsS --aws-sigv4 aws:amz:$AWS_REGION:s3 --user $AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY "$AWS_ENDPOINT_URL/backups$1"; }
                mkdir bucket
                for key in $(aws '' | grep -o '<Key>[^<]*' | cut -c6-); do aws "/$key" >"bucket/${key//\\//_}"; done
                """);

        assertThat(cluster.run("m1", "ls bucket").out().lines()).hasSize(12);
        assertThat(cluster.run("m1", search + "found bucket/*").out()).isEqualToIgnoringWhitespace("0");
        assertThat(cluster.run("m1", search + "found /var/lib/rekindle/backup-*")
                        .out())
                .as("the plain backups on the node have the five keys and the ConfigMap's name")
                .isEqualToIgnoringWhitespace("6");
    }

    @Test
    @Order(4)
    void rebuildsThreeEmptyMachines() {
        NODES.forEach(node -> cluster.hack("cluster", "power-off", node));
        cluster.wipe("m1", "m2", "m3");

        restore("three empty disks", REBUILD, List.of("m2", "m3", "m1"));

        NODES.forEach(cluster::assertOldCredentialsWork);
        cluster.awaitReady("m1", "m2", "m3");
    }

    /** A moment is a line of progress and the milliseconds after it. */
    @ParameterizedTest
    @Order(5)
    @CsvSource(delimiter = '|', textBlock = """
            m1 m2 m3 | verifying+0,saved the newer+0,stopping+1200 | stopping+0        | stopping+0
            m1 m3 m2 | stopping+0                                  | stopping+1500     | stopping+2500
            m2 m1 m3 | stopping+2500                               | starting etcd+0   | starting etcd+0
            m2 m3 m1 | this node is restored+0                     | starting etcd+900 | starting etcd+1500
            m3 m1 m2 | stopping+4000                               | etcd serves+0     | etcd serves+0
            m3 m2 m1 | stopping+500                                | verifying+200     | etcd serves+2000
            """)
    void survivesKillsInEveryOrder(String order, String first, String second, String third)
            throws InterruptedException {
        List<String> nodes = List.of(order.split(" "));
        cluster.run(nodes.getFirst(), page("Back up", 0) + "; kubectl create configmap later");

        try (var watch = new WriteWatch(cluster, NODES)) {
            kill(nodes.get(0), RESTORE + " --yes --roll-back", first);
            try (RunningCommand begun = cluster.start(nodes.get(0), RESTORE + " --yes --roll-back")) {
                String join = answering("yes", joinCommand(begun));
                kill(nodes.get(1), join, second);
                cluster.run(nodes.get(1), join);
                begun.await(TIMEOUT).orFail();
                kill(nodes.get(2), join, third);
                cluster.run(nodes.get(2), join);
            }

            List<Long> revisions = watch.revisions();
            System.out.printf(
                    "%s: %d writes, %d to a second cluster%n",
                    order, revisions.size(), watch.violations().size());
            assertThat(watch.violations()).isEmpty();
            assertThat(revisions.getLast() - revisions.getFirst())
                    .as("it wrote to the old and the new cluster")
                    .isGreaterThan(1_000_000_000);
        }
        assertRestored(NODES);
    }

    @Test
    @Order(6)
    void rebuildsOnANewAddressAndAddsANode() {
        NODES.forEach(node -> cluster.hack("cluster", "power-off", node));
        cluster.wipe("m4");

        CommandResult first = cluster.run("m4", REBUILD);
        cluster.wipe("m1");
        CommandResult second = cluster.run("m1", answering("yes", joinCommand(first.out())));

        System.out.printf(
                "new address: %d s, a second node: %d s%n%s%n%s%n",
                first.took().toSeconds(), second.took().toSeconds(), first.out(), second.out());
        assertThat(second.out()).contains("(2 of 2)");
        assertRestored(List.of("m4", "m1"));
        cluster.assertOldCredentialsWork("m4");
        cluster.awaitReady("m4", "m1");
    }

    /** Runs a command on the first node, and the one that it prints on the others. */
    private void restore(String what, String command, List<String> nodes) {
        try (RunningCommand first = cluster.start(nodes.getFirst(), command)) {
            String join = answering("yes", joinCommand(first));
            cluster.run(nodes.get(1), join);
            Duration working = first.await(TIMEOUT).orFail().took();
            CommandResult last = cluster.run(nodes.get(2), join);
            System.out.printf(
                    "%s: API after %d s, the third node %d s more%n",
                    what, working.toSeconds(), last.took().toSeconds());
            assertThat(last.out()).contains("(3 of 3)");
        }
        assertRestored(nodes);
    }

    private void rejoin(String node, String lost, String restore) {
        CommandResult refused = cluster.tryRun(node, restore + " -o json");
        assertThat(refused.json().at("/error/reason").asText())
                .as(refused.toString())
                .isEqualTo("QuorumServes");
        String next = refused.json().at("/error/next").asText();

        CommandResult rejoin =
                cluster.run(node, answering("yes", next.substring(next.indexOf("rekindle node rejoin"))));

        System.out.printf("rejoin without %s: %d s%n", lost, rejoin.took().toSeconds());
        assertThat(rejoin.out()).contains("(3 of 3)");
    }

    private void kill(String node, String command, String moments) throws InterruptedException {
        for (String moment : moments.split(",", -1)) {
            String[] parts = moment.split("\\+", -1);
            try (RunningCommand running = cluster.start(node, command)) {
                awaitOutput(running, parts[0]);
                boolean hasEnded = running.process().waitFor(Duration.ofMillis(Long.parseLong(parts[1])));
                System.out.printf("%s %s at %s%n", node, hasEnded ? "had ended" : "killed", moment);
            }
        }
    }

    private void assertRestored(List<String> nodes) {
        nodes.forEach(cluster::assertOriginalObjects);
    }
}
