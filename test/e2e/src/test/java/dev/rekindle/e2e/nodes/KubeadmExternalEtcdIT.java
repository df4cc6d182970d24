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
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Loses three hosts that run etcd as a systemd unit, and the host of the API server. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KubeadmExternalEtcdIT {
    private static final List<String> ETCD_HOSTS = List.of("m1", "m2", "m3");

    private final HandMadeCluster cluster = new HandMadeCluster();
    private final KubeadmCluster machines = cluster.machines();

    @BeforeAll
    void start() throws IOException {
        cluster.start("m1", "m2", "m3", "m4", WORKER);
        String members = urls(host -> "etcd-" + host + "=https://" + address(host) + ":2380");
        ETCD_HOSTS.forEach(host -> cluster.run(host, "install_etcd; start_etcd " + address(host) + " " + members));
        cluster.run("m4", """
                issue /etc/etcd-client/client 198.18.37.14
                init 'etcd: {external: {endpoints: [%s], caFile: /etc/etcd-client/ca.crt, certFile: /etc/etcd-client/client.crt, keyFile: /etc/etcd-client/client.key}}'
                """.formatted(urls(host -> "\"https://" + address(host) + ":2379\"")));
        cluster.run(WORKER, "join");
        cluster.run("m4", "encrypt_and_audit");
        machines.fill("m4");
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void comesBackOnEmptyHosts() {
        assertThat(cluster.run("m1", page("Back up", 0)).out()).contains("lacks the cluster's CA and encryption keys");
        machines.backUpToBucket("m1", "m2", "m3", "m4");
        List<String> all = List.of("m1", "m2", "m3", "m4");
        all.forEach(host -> machines.hack("cluster", "power-off", host));
        all.forEach(cluster::wipe);
        ETCD_HOSTS.forEach(host -> cluster.run(host, "install_etcd"));

        String rejoin;
        try (RunningCommand first = machines.start("m1", answering("yes", page("Restore on empty machines", 0)))) {
            String join = joinCommand(first);
            cluster.follow("the second etcd", "m2", join);
            CommandResult restored = first.await(KubeadmCluster.TIMEOUT).orFail();
            cluster.follow("the first etcd", "m1", restored);
            assertThat(cluster.follow("the third etcd", "m3", join).out()).contains("(3 of 3)");
            rejoin = restored.out().replaceFirst("(?s).*On each of their hosts, run: ([^\n]*).*", "$1");
        }
        assertThat(cluster.follow("the API host", "m4", rejoin).out()).contains("reads Secrets");

        cluster.assertWorks("m4");
        assertThat(cluster.run("m1", "systemctl is-enabled etcd; ps -C etcd -o user=")
                        .out()
                        .lines())
                .containsExactly("enabled", "etcd");
    }

    private static String urls(UnaryOperator<String> ofHost) {
        return ETCD_HOSTS.stream().map(ofHost).collect(Collectors.joining(","));
    }

    private static String address(String machine) {
        return "198.18.37.1" + machine.substring(1);
    }
}
