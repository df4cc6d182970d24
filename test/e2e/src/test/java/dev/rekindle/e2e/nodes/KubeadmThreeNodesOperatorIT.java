package dev.rekindle.e2e.nodes;

import static dev.rekindle.e2e.nodes.KubeadmCluster.TIMEOUT;
import static dev.rekindle.e2e.nodes.KubeadmCluster.answering;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.e2e.restore.HowTo;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.RunningCommand;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Follows the page on the control plane on three real kubeadm nodes without a StorageClass. Each test builds on those before it. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubeadmThreeNodesOperatorIT {
    private static final List<String> NODES = List.of("m1", "m2", "m3");
    private static final HowTo PAGE = HowTo.page("control-plane");
    private static final String SCHEDULE = "kubectl rekindle schedule control-plane ";

    private final KubeadmCluster cluster = new KubeadmCluster();

    @BeforeAll
    void start() throws IOException {
        cluster.up(3);
        cluster.prepareOperator();
        cluster.run("m3", "mkdir /var/lib/rekindle; mount -t tmpfs -o size=4g none /var/lib/rekindle");
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    @Order(1)
    void protectsEveryNodeWithOneCommand() {
        show(page("Install").replace("--registry REGISTRY", "--skip-images"));

        assertThat(backups())
                .extracting(backup -> backup.at("/status/node/name").asText())
                .containsAll(NODES);
        assertThat(backups())
                .allSatisfy(
                        backup -> assertThat(backup.at("/status/node/files")).hasSize(2));
        assertThat(show(page("Check"))).contains("3 of 3 nodes", "loses the cluster");
    }

    @Test
    @Order(2)
    void copiesToABucketWithTwoMore() {
        Instant started = Instant.now();
        cluster.createDestination("m1");
        show("cd $OUTSIDE; " + page("Copy to a bucket"));

        await(
                "a copy from each node",
                () -> NODES.stream()
                        .allMatch(node -> standing(node).at("/copies/0").has("lastCopied")));
        System.out.printf(
                "copies after %d s%n", Duration.between(started, Instant.now()).toSeconds());
        assertThat(cluster.bucketKeys())
                .filteredOn(key -> key.contains("backup-"))
                .hasSizeGreaterThanOrEqualTo(12)
                .allMatch(key -> key.matches(".*(\\.enc|\\.manifest\\.json(\\.sig)?)"));
        assertThat(show(page("Check"))).contains("offsite").doesNotContain("loses the cluster");
    }

    @Test
    @Order(3)
    void backsUpNowAndDeletesOnlyTheNodesFiles() {
        assertThat(show(page("Before an upgrade") + " --name upgrade")).contains("/var/lib/rekindle/upgrade-");
        cluster.run("m1", "kubectl -n rekindle-nodes wait eb/upgrade --for=condition=Copied --timeout=3m");

        show("kubectl rekindle delete -n rekindle-nodes backup/upgrade --snapshot delete --yes");

        NODES.forEach(node ->
                assertThat(cluster.run(node, "ls /var/lib/rekindle").out()).doesNotContain("upgrade-"));
        assertThat(cluster.bucketKeys())
                .filteredOn(key -> key.contains("/upgrade-"))
                .hasSize(4);
    }

    @Test
    @Order(4)
    void goesOnWithoutTheApiServer() {
        cluster.run("m1", SCHEDULE + "--cron '* * * * *' --keep-last 100");
        NODES.forEach(node -> cluster.run(
                node, "until grep -qF '* * * * *' /var/lib/rekindle/.rekindle-plan-v1.json; do sleep 1; done"));
        NODES.forEach(
                node -> cluster.run(node, "cd /etc/kubernetes/manifests; mv kube-apiserver.yaml .kube-apiserver.yaml"));
        NODES.forEach(node -> cluster.run(node, "while pkill -KILL -x kube-apiserver; do sleep 2; done"));
        Instant down = Instant.now();

        await(
                "two copies from each node",
                () -> NODES.stream().allMatch(node -> since(down, copied(node)).size() >= 2));

        NODES.forEach(
                node -> cluster.run(
                        node,
                        "! pgrep -x kube-apiserver || exit 1; cd /etc/kubernetes/manifests; mv .kube-apiserver.yaml kube-apiserver.yaml"));
        awaitAllShown("API server down", down, NODES);
    }

    @Test
    @Order(5)
    void catchesUpAfterTheBucketWasAway() {
        Instant away = Instant.now();
        NODES.forEach(
                node -> cluster.run(
                        node,
                        "nft \"table ip away { chain out { type filter hook output priority 0; tcp dport ${AWS_ENDPOINT_URL##*:} reject with tcp reset; }; }\""));

        await(
                "each node to report it",
                () -> NODES.stream()
                        .allMatch(node -> standing(node).at("/copies/0").has("missing")));
        assertThat(status()).contains("StoreUnavailable");

        NODES.forEach(node -> cluster.run(node, "nft delete table ip away"));
        awaitAllShown("bucket away", away, NODES);
    }

    @Test
    @Order(6)
    void makesRoomAndNeverFillsTheDisk() {
        Instant full = Instant.now();
        String oldest = onDisk("m3").getFirst();
        leaveFree(2048);
        await(
                "a backup in place of the oldest",
                () -> !onDisk("m3").contains(oldest)
                        && !since(full, onDisk("m3")).isEmpty());
        assertThat(copied("m3")).contains(oldest);

        leaveFree(100);
        List<String> kept = onDisk("m3");
        await("the failure", () -> standing("m3").has("problem"));
        assertThat(standing("m3").at("/lastFailure/reason").asText()).isEqualTo("StoreFull");
        assertThat(status()).contains("2 of 3 nodes");
        assertThat(onDisk("m3")).containsAll(kept);

        leaveFree(4096);
        awaitAllShown("disk of m3 nearly full", full, NODES);
    }

    @Test
    @Order(7)
    void goesOnAfterAReboot() {
        Instant rebooted = Instant.now();
        cluster.hack("cluster", "reboot", "m2");

        await("a backup on m2", () -> !since(rebooted, onDisk("m2")).isEmpty());
        awaitAllShown("m2 rebooted", rebooted, NODES);
    }

    @Test
    @Order(8)
    void followsANodeThatIsAddedAndRemoved() {
        Instant added = Instant.now();
        cluster.wipe("m4");
        cluster.run("m1", """
                tar -C /etc/kubernetes -cf $OUTSIDE/keys.tar encryption pki/{ca,front-proxy-ca,etcd/ca}.{crt,key} pki/sa.{key,pub}
                kubeadm token create --print-join-command >$OUTSIDE/join
                """);
        cluster.run(
                "m4",
                "mkdir -p /etc/kubernetes; tar -C /etc/kubernetes -xf $OUTSIDE/keys.tar; $(cat $OUTSIDE/join) --control-plane");
        awaitAllShown("m4 added", added, List.of("m1", "m2", "m3", "m4"));

        Instant removed = Instant.now();
        cluster.run("m4", "kubeadm reset phase remove-etcd-member");
        cluster.hack("cluster", "power-off", "m4");
        cluster.run("m1", "until kubectl delete node m4 --ignore-not-found; do sleep 1; done");
        awaitAllShown("m4 removed", removed, NODES);
        assertThat(shown("m4")).isEmpty();
        assertThat(copied("m4")).isNotEmpty();
    }

    @Test
    @Order(9)
    void neverReadTwoMembersAtOnce() {
        List<Instant> times = NODES.stream()
                .flatMap(node -> cluster.run(
                                node,
                                "sed -En 's/.*\"(started|finished)\": \"(.*)\".*/\\2/p' /var/lib/rekindle/*.manifest.json | paste - -")
                        .out()
                        .lines())
                .sorted()
                .flatMap(line -> Stream.of(line.split("\t", -1)))
                .map(Instant::parse)
                .toList();

        System.out.printf("%d backups%n", times.size() / 2);
        assertThat(times).hasSizeGreaterThan(30).isSorted();
    }

    @Test
    @Order(10)
    void restoresFromTheCopiesAndRunsNoOldRestore() {
        startTenantsRestore();
        cluster.run(
                "m1",
                page("Before an upgrade")
                        + " --name last; kubectl -n rekindle-nodes wait eb/last --for=condition=Copied --timeout=3m");
        NODES.forEach(node -> cluster.hack("cluster", "power-off", node));
        List<String> copies = cluster.bucketKeys().stream()
                .filter(key -> key.contains("backup-"))
                .toList();
        cluster.wipe("m1", "m2", "m3");

        Instant lost = Instant.now();
        // The recovery file has the endpoint.
        String onlyCredentials = "unset AWS_ENDPOINT_URL AWS_REGION; ";
        try (RunningCommand first = cluster.start(
                "m1", onlyCredentials + answering("yes", KubeadmCluster.page("Restore on empty machines", 0)))) {
            String join = onlyCredentials + answering("yes", KubeadmCluster.joinCommand(first));
            cluster.run("m2", join);
            System.out.printf(
                    "API after %d s%n", first.await(TIMEOUT).orFail().took().toSeconds());
            cluster.run("m3", join);
        }

        cluster.assertOldCredentialsWork("m1");
        awaitAllShown("all disks lost", lost, NODES);
        assertThat(status()).contains("Protected", "3 of 3 nodes");
        assertThat(cluster.bucketKeys()).containsAll(copies);
        cluster.run("m1", "kubectl -n tenant wait er/old eb/old --for=jsonpath='{.status.phase}'=Failed --timeout=4m");
        assertThat(
                        show("kubectl -n tenant get er/old eb/old -o 'jsonpath={range .items[*]}{.status.message}{\"\\n\"}{end}'")
                                .lines())
                .hasSize(2)
                .allMatch(message -> message.contains("the control plane was restored"));
        NODES.forEach(node -> assertThat(onDisk(node)).noneMatch(name -> name.startsWith("last-")));
    }

    /** The restore waits for a backup that keeps retrying, and so both are unfinished. */
    private void startTenantsRestore() {
        cluster.run("m1", """
                kubectl create namespace tenant
                kubectl rekindle enable tenant
                kubectl -n tenant apply -f - <<END
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: absent}
                spec:
                  replicas: 0
                  selector: {matchLabels: {app: absent}}
                  template: {metadata: {labels: {app: absent}}, spec: {containers: [{name: etcd, image: none, command: [etcd]}]}}
                ---
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata: {name: old}
                spec: {source: {statefulSet: {name: absent}}, destination: {name: offsite}, maxAttempts: 10, timeout: 24h}
                ---
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdRestore
                metadata: {name: old}
                spec: {source: {backup: {name: old}}, target: {etcdCluster: {name: later, mode: Awaited}}, timeout: 24h}
                END
                kubectl -n tenant wait er/old eb/old --for=condition=Reconciling --timeout=3m
                """);
    }

    /** Waits until exactly these nodes are healthy, their lists equal their disks, and the bucket has every backup since a time. */
    private void awaitAllShown(String event, Instant start, List<String> nodes) {
        await(
                "the nodes after: " + event,
                () -> schedule()
                        .at("/status/message")
                        .asText()
                        .startsWith(nodes.size() + " of " + nodes.size() + " nodes"));
        for (String node : nodes) {
            await("the list and the copies of " + node, () -> {
                List<String> disk = onDisk(node);
                return shown(node).equals(disk) && copied(node).containsAll(since(start, disk));
            });
            System.out.printf(
                    "%s: %s has taken, listed and copied %d in %d s; missed so far: %s%n",
                    event,
                    node,
                    since(start, shown(node)).size(),
                    Duration.between(start, Instant.now()).toSeconds(),
                    standing(node).path("missedRuns"));
        }
    }

    private void leaveFree(int mebibytes) {
        cluster.run(
                "m3",
                "mount -o remount,size=$(($(df -k --output=used /var/lib/rekindle | tail -1) + " + mebibytes * 1024
                        + "))k /var/lib/rekindle");
    }

    private List<String> onDisk(String node) {
        return snapshots(cluster.run(node, "ls /var/lib/rekindle").out().lines());
    }

    private List<String> copied(String node) {
        return snapshots(
                cluster.bucketKeys().stream().filter(key -> key.startsWith("prod/control_plane/" + node + "/")));
    }

    private List<String> shown(String node) {
        return snapshots(backups().stream()
                .filter(backup -> backup.at("/status/node/name").asText().equals(node))
                .map(backup -> backup.at("/status/object/manifestKey").asText()));
    }

    private static List<String> snapshots(Stream<String> files) {
        return files.filter(file -> file.endsWith(".manifest.json"))
                .map(file -> file.replaceFirst(".*/", ""))
                .sorted()
                .toList();
    }

    private static List<String> since(Instant start, List<String> manifests) {
        return manifests.stream()
                .filter(name ->
                        BackupKeys.stamp(new ObjectKey(name)).orElseThrow().isAfter(start))
                .toList();
    }

    private List<JsonNode> backups() {
        return get("eb").path("items").valueStream().toList();
    }

    private JsonNode schedule() {
        return get("ebs control-plane");
    }

    private JsonNode standing(String node) {
        return schedule()
                .at("/status/nodes")
                .valueStream()
                .filter(one -> one.path("name").asText().equals(node))
                .findFirst()
                .orElseThrow();
    }

    private JsonNode get(String what) {
        return cluster.run(
                        "m1",
                        "until found=$(kubectl -n rekindle-nodes get " + what
                                + " -o json); do sleep 2; done; echo \"$found\"")
                .json();
    }

    private String status() {
        return show("kubectl rekindle status || true");
    }

    private String show(String commands) {
        CommandResult result = cluster.run("m1", "exec 2>&1\n" + commands);
        System.out.printf("$ %s   (%d s)%n%s%n", commands, result.took().toSeconds(), result.out());
        return result.out();
    }

    private void await(String what, BooleanSupplier condition) {
        Await.until(
                what,
                TIMEOUT,
                Duration.ofSeconds(3),
                condition,
                () -> "; the schedule: " + schedule().path("status"));
    }

    private static String page(String heading) {
        return PAGE.blocks("## " + heading).getFirst().strip();
    }
}
