package dev.rekindle.e2e.nodes;

import static dev.rekindle.e2e.nodes.KubeadmCluster.answering;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.CommandResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A cluster that a test makes with kubeadm, as its user would, with the worker m5. It needs root. */
final class HandMadeCluster implements AutoCloseable {
    static final String WORKER = "m5";

    private static final Path FUNCTIONS =
            Path.of("src/test/resources/nodes/by-hand.sh").toAbsolutePath();

    /** A step ends with its command, and names the machines before it unless it is for this one. */
    private static final Pattern STEP =
            Pattern.compile("(?:.*[Oo]n (m\\d(?:, m\\d)*))?.*?: ((?:sed|systemctl|kubectl) .*)");

    private final KubeadmCluster machines = new KubeadmCluster();

    void start(String... names) throws IOException {
        machines.prepare(0);
        Stream.of(names).forEach(this::wipe);
    }

    KubeadmCluster machines() {
        return machines;
    }

    /** Gives a machine an empty disk with the program, and the recovery file if there is one yet. */
    void wipe(String machine) {
        machines.hack("cluster", "wipe", machine);
        run(
                machine,
                "install_rekindle " + KubeadmCluster.REPOSITORY
                        + "; [ ! -e $OUTSIDE/prod.recovery ] || cp $OUTSIDE/prod.recovery .");
    }

    /** Runs a script that may use the functions of {@code by-hand.sh}. */
    CommandResult run(String machine, String script) {
        return machines.run(machine, ". " + FUNCTIONS + "\n" + script);
    }

    /** Runs a node command, and then each command that it prints for this machine or a worker. */
    CommandResult follow(String what, String machine, String command) {
        CommandResult result = run(machine, answering("yes", command));
        follow(what, machine, result);
        return result;
    }

    void follow(String what, String machine, CommandResult result) {
        System.out.printf("%s: %d s%n%s%n%s%n", what, result.took().toSeconds(), result.err(), result.out());
        result.out()
                .lines()
                .dropWhile(line -> !line.equals("Left to do:"))
                .map(STEP::matcher)
                .filter(Matcher::matches)
                .forEach(step -> Stream.of(Objects.requireNonNullElse(step.group(1), machine)
                                .split(", ", -1))
                        .forEach(where -> run(where, step.group(2))));
    }

    /** Requires the objects of the start, a pod on the worker that reads a Secret, the node's role, and a new backup in the bucket. */
    void assertWorks(String machine) {
        machines.assertOriginalObjects(machine);
        assertThat(run(machine, "read_in_pod " + WORKER + " canary").out()).isEqualTo(KubeadmCluster.CANARY);
        assertThat(run(
                                machine,
                                "kubectl get nodes -l node-role.kubernetes.io/control-plane,kubernetes.io/hostname=$(hostname) -o 'jsonpath={..taints[*].key}'")
                        .out())
                .contains("node-role.kubernetes.io/control-plane");
        int before = machines.bucketKeys().size();
        machines.backUpToBucket(machine);
        assertThat(machines.bucketKeys()).hasSizeGreaterThan(before);
    }

    @Override
    public void close() {
        machines.close();
    }
}
