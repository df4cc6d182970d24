package dev.rekindle.e2e.nodes;

import static dev.rekindle.e2e.nodes.HandMadeCluster.WORKER;
import static dev.rekindle.e2e.nodes.KubeadmCluster.joinCommand;
import static dev.rekindle.e2e.nodes.KubeadmCluster.page;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Loses the one node of a plain {@code kubeadm init} whose API server and kubelet were edited by hand. Each test takes the cluster that the one before has left. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubeadmPlainInitIT {
    private static final String REBUILD = page("Restore on empty machines", 0);

    private final HandMadeCluster cluster = new HandMadeCluster();
    private final KubeadmCluster machines = cluster.machines();
    private String join = "";

    @BeforeAll
    void start() throws IOException {
        cluster.start("m1", WORKER);
        cluster.run("m1", "limit_pods 77; init");
        cluster.run(WORKER, "join");
        cluster.run("m1", "encrypt_and_audit");
        machines.fill("m1");
        machines.backUpToBucket("m1");
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    @Order(1)
    void saysTheGapAndComesBackAtTheOldAddress() {
        assertThat(cluster.run("m1", page("Back up", 0)).out())
                .contains("/var/log/audit (logs)", "workers reach the API at this node's own address")
                .containsOnlyOnce("warning");
        cluster.wipe("m1");

        CommandResult restore = cluster.follow("old address", "m1", REBUILD);

        assertThat(restore.out())
                .startsWith("restored")
                .contains("holds its lease", ":6443 answers")
                .endsWith("steps remain.\n");
        assertAsBefore("m1");
        cluster.run("m1", "systemctl is-active rekindle-control-plane");
    }

    @Test
    @Order(2)
    void comesBackUnderAnotherHostName() {
        cluster.wipe("m1");
        cluster.run("m1", "hostname other");

        assertThat(cluster.follow("another host name", "m1", REBUILD).err()).contains("becomes other at 198.18.37.11");

        assertAsBefore("m1");
        assertThat(cluster.run("m1", "kubectl get nodes -o name").out().lines())
                .containsExactly("node/m5", "node/other");
    }

    @Test
    @Order(3)
    void comesBackAtANewAddress() {
        machines.hack("cluster", "power-off", "m1");
        cluster.wipe("m4");

        assertThat(cluster.follow("new address", "m4", REBUILD).out()).contains("The workers do not reach the API yet");

        assertAsBefore("m4");
    }

    @Test
    @Order(4)
    void keepsItsDataAtAChangedAddressAndNamesAFailingComponent() {
        cluster.run("m4", """
                kubectl create secret generic later --from-literal=word=rekindled
                change_address 198.18.37.24
                sed -i 's/^    - kube-apiserver$/&\\n    - --no-such-flag/' /etc/kubernetes/manifests/kube-apiserver.yaml
                """);
        JsonNode refused =
                machines.tryRun("m4", page("Restore", 0) + " -o json").json().path("error");
        assertThat(refused.path("reason").asText()).isEqualTo("AddressChanged");
        String move = refused.path("next").asText().replaceFirst(".*: (?=rekindle node restore)", "");

        CommandResult failed = machines.tryRun("m4", move + " --yes");
        System.out.printf("a failing API server: %d s%n%s%n", failed.took().toSeconds(), failed.err());
        assertThat(failed.err()).contains("kube-apiserver fails at each start", "unknown flag: --no-such-flag");
        cluster.run("m4", "sed -i /no-such-flag/d /etc/kubernetes/manifests/kube-apiserver.yaml");
        join = joinCommand(cluster.follow("changed address", "m4", move).out());

        assertThat(cluster.run("m4", "read_in_pod " + WORKER + " later").out()).isEqualTo("rekindled");
        cluster.run("m4", "kubectl delete secret later");
        assertAsBefore("m4");
        String salvage = machines.tryRun("m4", page("Undo", 0) + " -o json")
                .json()
                .at("/error/next")
                .asText();
        assertThat(cluster.run("m4", salvage.substring(salvage.indexOf("rekindle salvage")))
                        .out())
                .contains("exact");
    }

    @Test
    @Order(5)
    void addsANodeFromLocalBackups() {
        cluster.wipe("m3");
        cluster.run("m4", "cp -a /var/lib/rekindle $OUTSIDE/local");
        cluster.run("m3", "cp -a $OUTSIDE/local /var/lib/rekindle");

        assertThat(cluster.follow("a second node", "m3", join).out())
                .contains("m3, m4 (2 of 2)", "https://198.18.37.24:6443 answers");

        assertAsBefore("m3");
    }

    @Test
    @Order(6)
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void restoresABackupOfTheLastRelease() {
        String release = Command.of(KubeadmCluster.REPOSITORY.resolve("test/released/build"), "--cli", "267ccc96")
                .within(Duration.ofMinutes(20))
                .run()
                .orFail()
                .out()
                .strip();
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        // That release saves no drop-in, and only those files that the API server's flags name.
        cluster.run(
                "m4",
                "cp $OUTSIDE/{operator.pub,escrow.pub,sign.key} .; rekindle() { %s -cp '%s/*' dev.rekindle.cli.Rekindle \"$@\"; }\n%s --name earlier"
                        .formatted(java, release, page("Keep backups off the node", 1)));
        List.of("m3", "m4").forEach(machine -> machines.hack("cluster", "power-off", machine));
        cluster.wipe("m2");

        assertThat(cluster.follow("a backup of 267ccc96", "m2", REBUILD).err()).contains("/earlier-");

        cluster.assertWorks("m2");
    }

    @Test
    @Order(7)
    void doesNotSayRestoredWithoutAScheduler() {
        String manifest = " /etc/kubernetes/manifests/kube-scheduler.yaml";
        cluster.run(
                "m2",
                "kubeadm init phase mark-control-plane; sed -i 's/^    - kube-scheduler$/&\\n    - --no-such-flag/'"
                        + manifest);

        CommandResult restore = machines.tryRun("m2", page("Restore", 0) + " --yes --roll-back");
        cluster.run("m2", "sed -i /no-such-flag/d" + manifest);

        cluster.follow("a failing scheduler", "m2", restore);
        assertThat(restore.exit()).isEqualTo(30);
        assertThat(restore.out()).contains("the cluster does not work yet").doesNotContain("restored:");
        assertThat(restore.err()).contains("kube-scheduler fails at each start", "unknown flag: --no-such-flag");
    }

    @Test
    @Order(8)
    void runsBothUnitsOfThePackage() {
        machines.buildPackages();

        CommandResult units = cluster.run(
                "m2", "install_package; start_units; systemctl is-active rekindle-keep rekindle-control-plane");

        assertThat(units.out().lines()).containsExactly("active", "active");
        Await.pollSlowly(
                "a backup in the bucket",
                KubeadmCluster.TIMEOUT,
                () -> machines.bucketKeys().stream().anyMatch(key -> key.matches("unit/m2/.*files.*")));
        cluster.run("m2", "until ls /var/lib/rekindle-keep/*.manifest.json; do sleep 1; done");
    }

    private void assertAsBefore(String machine) {
        cluster.assertWorks(machine);
        assertThat(cluster.run(machine, "kubectl get node $(hostname) -o 'jsonpath={.status.capacity.pods}'")
                        .out())
                .isEqualTo("77");
        cluster.run(machine, "grep -q canary /var/log/audit/audit.log");
    }
}
