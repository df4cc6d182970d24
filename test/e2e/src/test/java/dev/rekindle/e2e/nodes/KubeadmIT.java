package dev.rekindle.e2e.nodes;

import static dev.rekindle.e2e.nodes.KubeadmCluster.TIMEOUT;
import static dev.rekindle.e2e.nodes.KubeadmCluster.answering;
import static dev.rekindle.e2e.nodes.KubeadmCluster.awaitOutput;
import static dev.rekindle.e2e.nodes.KubeadmCluster.page;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.RunningCommand;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the page on static pods on one real kubeadm node. The tests share the node, and the last ones destroy it. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubeadmIT {
    private static final String RESTORE = page("Restore", 0);
    private static final String UNDO = answering("yes", page("Undo", 0));

    private final KubeadmCluster cluster = new KubeadmCluster();

    @BeforeAll
    void start() throws IOException {
        cluster.up(1);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    @Order(1)
    void restoresLostDataWithWhatTheDaemonSetLeft() {
        cluster.hack("images", "--changed", "cli");
        cluster.hack("cluster", "load", KubeadmCluster.REPOSITORY + "/target/images/cli.tar");
        cluster.run("m1", "cd " + KubeadmCluster.REPOSITORY + "\n" + page("Install", 0));
        Await.pollSlowly(
                "a backup",
                TIMEOUT,
                () -> cluster.run("m1", page("Monitor", 0)).out().contains("\"BackedUp\""));
        cluster.loseData("m1");

        String onlyTheCopy = "PATH=${PATH#*:}\n! command -v rekindle || exit 1\n" + page("Install", 1) + "\n";
        restored("data lost", cluster.run("m1", onlyTheCopy + answering("yes", RESTORE)));

        cluster.awaitReady("m1");
        cluster.run("m1", "kubectl -n rekindle-nodes delete daemonset rekindle-keep --cascade=foreground");
    }

    @Test
    @Order(2)
    void rollsBackTwiceAndUndoes() {
        cluster.run("m1", page("Back up", 0));
        cluster.run("m1", "kubectl create configmap first");
        assertThat(cluster.tryRun("m1", answering("yes", RESTORE)).exit()).isEqualTo(30);
        restored("rollback", cluster.run("m1", answering("roll back", RESTORE)));
        cluster.run("m1", "kubectl create configmap second");
        restored("second restore", cluster.run("m1", answering("roll back", RESTORE)));

        System.out.printf("undo: %d s%n", cluster.run("m1", UNDO).took().toSeconds());

        cluster.run("m1", "kubectl delete configmap second");
        cluster.assertOriginalObjects("m1");
    }

    @Test
    @Order(3)
    void keepsASecretThatIsOnlyInTheWal() {
        cluster.run("m1", page("Back up", 0) + " --name before-the-secret");
        cluster.run("m1", "kubectl create secret generic later --from-literal=word=rekindled");
        // The kubelet restarts etcd, which fails on its db each time.
        cluster.run("m1", """
                db=/var/lib/etcd/member/snap/db
                pkill -STOP -x etcd
                shred --iterations=0 --zero --exact "$db"
                pkill -KILL -x etcd
                cmp -n "$(stat -c %s "$db")" "$db" /dev/zero
                """);
        assertThat(cluster.run("m1", RESTORE + " --dry-run").err())
                .contains("This node's db is damaged", "disk holds up to", "rekindle node restore --roll-forward");

        CommandResult restore = cluster.run("m1", answering("yes", page("Keep the newest writes", 0)));

        assertThat(restore.err()).contains("The result is exact up to revision", "before-the-secret");
        assertThat(cluster.run("m1", "kubectl get secret later -o 'jsonpath={.data.word}' | base64 -d")
                        .out())
                .isEqualTo("rekindled");
        cluster.run("m1", "kubectl delete secret later");
        restored("db zeroed", restore);
    }

    @ParameterizedTest
    @Order(4)
    @CsvSource(delimiter = '|', textBlock = """
            pki/ca.crt             | cp /etc/kubernetes/pki/front-proxy-ca.crt "$file"                   | ForeignCa
            encryption/config.yaml | sed -i s/key1/key2/ "$file"                                         | EncryptionKeyMissing
            encryption/config.yaml | sed -i "s,secret: .*},secret: $(openssl rand -base64 32)}," "$file" | EncryptionKeyMissing
            """)
    void refusesFilesThatDoNotFit(String file, String change, String reason) {
        String pid = cluster.run("m1", "pgrep -x etcd").out();

        CommandResult refused = cluster.tryRun("m1", """
                file=/etc/kubernetes/%s
                cp "$file" original; trap 'cp original "$file"' EXIT
                %s
                %s --yes --roll-back -o json
                """.formatted(file, change, RESTORE));

        assertThat(refused.exit()).as(refused.toString()).isEqualTo(30);
        assertThat(refused.json().at("/error/reason").asText()).isEqualTo(reason);
        assertThat(cluster.run("m1", "pgrep -x etcd").out()).isEqualTo(pid);
    }

    @ParameterizedTest
    @Order(5)
    @CsvSource({"stopping the control plane, true", "starting etcd, false"})
    void goesOnOrBackAfterAPowerCut(String step, boolean isUndone) {
        cluster.run("m1", page("Back up", 0) + "; kubectl create configmap later");
        try (RunningCommand restore = cluster.start("m1", answering("roll back", RESTORE))) {
            awaitOutput(restore, step);
            cluster.hack("cluster", "reboot", "m1");
        }

        cluster.run("m1", isUndone ? UNDO + "; kubectl delete configmap later" : answering("yes", RESTORE));

        cluster.assertOriginalObjects("m1");
    }

    @Test
    @Order(6)
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void tellsAnUndoFromLostData() {
        String end = "rekindle node restore --at end";
        String agreed = " --yes --roll-back -o json";
        try (RunningCommand keep = cluster.start("m1", "exec rekindle keep --control-plane --continuous")) {
            awaitOutput(keep, "backed up: ");
            cluster.run("m1", "kubectl create configmap kept");
            cluster.run("m1", RESTORE + agreed);
            cluster.run("m1", UNDO);
            cluster.run("m1", page("Back up", 0) + " --name manual");

            assertThat(cluster.run("m1", "rekindle drill --from /var/lib/rekindle")
                            .out())
                    .containsPattern("Secrets read [1-9]");
            // The recorder needs some seconds to get past that backup.
            CommandResult planned = cluster.run("m1", """
                    for _ in $(seq 12); do
                      if %s --dry-run -o json >plan.json && grep -q 'with later changes' plan.json; then break; fi
                      sleep 5
                    done
                    cat plan.json
                    """.formatted(end));
            assertThat(planned.json().path("plan").toString())
                    .as(planned.toString())
                    .contains("with later changes", "WARNING: this cluster works")
                    .containsOnlyOnce("WARNING");

            cluster.run("m1", RESTORE + agreed);
            // A restored etcd has a revision of ten digits or more.
            Pattern emptied = Pattern.compile("backed up: .*, revision \\d{1,9},");
            LongSupplier backups =
                    () -> emptied.matcher(keep.output()).results().count();
            long before = backups.getAsLong();
            cluster.loseData("m1");
            Await.pollSlowly("a backup of the empty etcd", TIMEOUT, () -> backups.getAsLong() > before, keep::output);

            assertThat(advice(cluster.tryRun("m1", end + agreed))).contains("--from");
            cluster.run("m1", advice(cluster.tryRun("m1", RESTORE + agreed)) + " --yes");
        }
        cluster.run("m1", "kubectl delete configmap kept");
        cluster.assertOriginalObjects("m1");
    }

    /** Returns the first command that the refusal of an ambiguous backup prints. */
    private static String advice(CommandResult refused) {
        assertThat(refused.json().at("/error/reason").asText())
                .as(refused.toString())
                .isEqualTo("BackupAmbiguous");
        Matcher command = Pattern.compile("rekindle node restore [^(]+")
                .matcher(refused.json().at("/error/next").asText());
        assertThat(command.find()).as(refused.toString()).isTrue();
        return command.group();
    }

    @Test
    @Order(7)
    void restoresByHand() {
        String backup = cluster.run("m1", page("Back up", 0) + " -o json")
                .json()
                .path("object")
                .asText();
        cluster.run("m1", "kubectl create configmap later");

        cluster.run("m1", page("Restore by hand", 0));
        cluster.run(
                "m1",
                page("Restore by hand", 1)
                        .replaceFirst("file:\\S+", backup)
                        .replaceFirst(",m2=\\S+", "")
                        .replace("10.0.0.1", "198.18.37.11"));
        cluster.run("m1", "cd /etc/kubernetes/manifests\n" + page("Restore by hand", 2));

        cluster.assertOriginalObjects("m1");
    }

    @Test
    @Order(8)
    void rebuildsAnEmptyMachineAtTheOldAndAtANewAddress() {
        cluster.backUpToBucket("m1");
        for (String machine : List.of("m1", "m4")) {
            cluster.hack("cluster", "power-off", "m1");
            cluster.wipe(machine);

            CommandResult restore = cluster.run(machine, answering("yes", page("Restore on empty machines", 0)));

            System.out.printf(
                    "empty disk on %s: %d s%n%s%n", machine, restore.took().toSeconds(), restore.out());
            cluster.assertOriginalObjects(machine);
            cluster.assertOldCredentialsWork(machine);
            cluster.awaitReady(machine);
        }
    }

    private void restored(String what, CommandResult restore) {
        System.out.printf("%s: %d s%n", what, restore.took().toSeconds());
        assertThat(restore.out()).contains("reads Secrets");
        cluster.assertOriginalObjects("m1");
    }
}
