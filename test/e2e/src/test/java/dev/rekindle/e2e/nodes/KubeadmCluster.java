package dev.rekindle.e2e.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.e2e.restore.HowTo;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.EtcdApi;
import dev.rekindle.testing.RunningCommand;
import dev.rekindle.testing.TemporaryDirectory;
import dev.rekindle.testing.TestCa.PemPair;
import dev.rekindle.testing.store.Minio;
import dev.rekindle.testing.store.RunningS3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Control-plane nodes of the real kubeadm, with the installed command line, and a bucket outside them. It needs root. */
final class KubeadmCluster implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(6);
    static final Path REPOSITORY = Path.of("..", "..").toAbsolutePath().normalize();
    static final String CANARY = "the-canary-in-a-secret";

    private static final HowTo PAGE = HowTo.page("static-pods");
    private static final Pattern JOIN = Pattern.compile("(rekindle node restore .*--join .+)\n");
    private static final String NETWORK = "198.18.37.";

    /** Every machine sees it, so it holds what people keep outside the cluster. */
    private final TemporaryDirectory outside = TemporaryDirectory.create("kubeadm");

    private @Nullable RunningS3Server bucket;
    private Set<String> original = Set.of();

    /** Returns a code block of the page on static pods, by its heading and its number there, from 0. */
    static String page(String heading, int block) {
        return PAGE.blocks("## " + heading).get(block).strip();
    }

    /** Returns a command with the answer that a person types. */
    static String answering(String answer, String command) {
        return "echo " + answer + " | " + command;
    }

    /** Returns the command that the first node prints for the others. */
    static String joinCommand(RunningCommand first) {
        awaitOutput(first, "--join ");
        return joinCommand(first.output());
    }

    static String joinCommand(String output) {
        return JOIN.matcher(output)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(output))
                .group(1);
    }

    static void awaitOutput(RunningCommand command, String text) {
        Await.until(
                text,
                TIMEOUT,
                () -> !command.process().isAlive() || command.output().contains(text),
                () -> "; it said: " + command.output());
        assertThat(command.output()).contains(text);
    }

    /** Starts the nodes and gives the cluster some objects. */
    void up(int nodes) throws IOException {
        prepare(nodes);
        fill("m1");
        run("m1", """
                cp /etc/kubernetes/pki/etcd/ca.crt $OUTSIDE/etcd-ca.crt
                openssl req -x509 -CA $OUTSIDE/etcd-ca.crt -CAkey /etc/kubernetes/pki/etcd/ca.key -subj /CN=test \\
                  -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -keyout $OUTSIDE/client.key -out $OUTSIDE/client.crt
                """);
    }

    /** Starts the bucket, and a cluster of this many nodes. With 0, there are only machines. */
    void prepare(int nodes) throws IOException {
        hack("install", "--prefix", outside.directory("program").toString());
        hack("cluster", "up", "--driver", "kubeadm", "--nodes", Integer.toString(nodes));
        RunningS3Server server = Minio.startOn(NETWORK + 1);
        bucket = server;
        server.createBucket("backups");
        Files.writeString(outside.path().resolve("environment"), """
                export PATH=%s/program/bin:$PATH OUTSIDE=%1$s AWS_ENDPOINT_URL=%s AWS_REGION=%s AWS_ACCESS_KEY_ID=%s AWS_SECRET_ACCESS_KEY=%s
                """.formatted(
                        outside.path(), server.endpoint(), server.region(), server.accessKey(), server.secretKey()));
    }

    /** Gives the cluster some objects. */
    void fill(String machine) {
        run(machine, """
                until kubectl get serviceaccount default; do sleep 1; done
                kubectl create secret generic canary --from-literal=word=%s
                for i in $(seq 50); do
                  printf -- '---\\n{"apiVersion":"v1","kind":"%%s","metadata":{"name":"o%%s"},"data":{"n":"%%s"}}\\n' ConfigMap $i $i Secret $i "$(echo $i | base64)"
                done | kubectl create -f -
                kubectl create clusterrolebinding reader --clusterrole=cluster-admin --serviceaccount=default:default
                kubectl create token default --duration=2h >$OUTSIDE/token
                cp /etc/kubernetes/admin.conf /etc/kubernetes/pki/ca.crt $OUTSIDE/
                """.formatted(CANARY));
        original = objects(machine);
    }

    /** Loads the operator's images, and gives the plugin the manifests that a release has. */
    void prepareOperator() {
        hack("images", "--changed", "cli", "controller");
        List.of("cli", "controller")
                .forEach(image -> hack("cluster", "load", REPOSITORY + "/target/images/" + image + ".tar"));
        hack("release.d/manifests", outside.path() + "/program/lib/rekindle/share/manifests");
    }

    /** Writes the packages for this processor to {@code $OUTSIDE/packages}. */
    void buildPackages() {
        String directory = outside.path() + "/packages";
        hack("release.d/manifests", directory);
        script("release.d/packages", directory)
                .environment(
                        "REKINDLE_ARCHITECTURES", System.getProperty("os.arch").replace("aarch64", "arm64"))
                .run()
                .orFail();
    }

    /** Creates the destination {@code offsite} for the bucket, with one command. */
    void createDestination(String machine) {
        run(machine, """
                kubectl apply -f - <<END
                apiVersion: v1
                kind: Secret
                metadata: {name: offsite, namespace: rekindle-system}
                stringData: {accessKeyID: $AWS_ACCESS_KEY_ID, secretAccessKey: $AWS_SECRET_ACCESS_KEY}
                ---
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupDestination
                metadata: {name: offsite}
                spec:
                  namespaces: {from: All}
                  s3: {bucket: backups, prefix: prod/, endpoint: "$AWS_ENDPOINT_URL", plainHttp: Allowed, privateNetworks: Allowed, credentials: {from: Secret, secret: {name: offsite}}}
                END
                """);
    }

    List<String> bucketKeys() {
        return Objects.requireNonNull(bucket).requests().keys("backups");
    }

    /** Creates the keys by the page, and backs these nodes up to the bucket. */
    void backUpToBucket(String... machines) {
        String heading = "Keep backups off the node";
        Command.of(
                        Path.of("bash"),
                        "-ec",
                        ". " + outside.path() + "/environment; cd $OUTSIDE\n[ ! -e prod.recovery ] || exit 0\n"
                                + page(heading, 0))
                .run()
                .orFail();
        for (String machine : machines) {
            run(machine, "cp $OUTSIDE/{operator.pub,escrow.pub,sign.key} .\n" + page(heading, 1));
        }
    }

    /** Gives machines an empty disk, and then the recovery file. */
    void wipe(String... machines) {
        for (String machine : machines) {
            hack("cluster", "wipe", machine);
            run(machine, "cp $OUTSIDE/prod.recovery .");
        }
    }

    /** Kills etcd and deletes its data. The kubelet starts it again. */
    void loseData(String... machines) {
        for (String machine : machines) {
            run(machine, "pkill -STOP -x etcd || true; rm -r /var/lib/etcd/member; pkill -KILL -x etcd || true");
        }
    }

    /** Requires that a machine's own API server has the objects of the start, with their UID and content, and no others. */
    void assertOriginalObjects(String machine) {
        Set<String> found = objects(machine);
        assertThat(original.stream().filter(object -> !found.contains(object)))
                .as("lost on " + machine)
                .isEmpty();
        assertThat(found.stream().filter(object -> !original.contains(object)))
                .as("added on " + machine)
                .isEmpty();
    }

    private Set<String> objects(String machine) {
        List<String> objects = run(machine, """
                kubectl --server "https://$(hostname -I | cut -d' ' -f1):6443" get secrets,configmaps,serviceaccounts,services,clusterroles,clusterrolebindings \\
                  -o 'jsonpath={range .items[*]}{.kind}/{.metadata.name} {.metadata.uid} {.data}{"\\n"}{end}'
                """).out().lines().toList();
        assertThat(objects).hasSizeGreaterThan(200);
        return Set.copyOf(objects);
    }

    /** Reads the canary with the kubeconfig and the token from the cluster's first minute. */
    void assertOldCredentialsWork(String machine) {
        String get = " get secret canary -o 'go-template={{.data.word | base64decode}}'";
        assertThat(run(machine, "kubectl --kubeconfig $OUTSIDE/admin.conf" + get)
                        .out())
                .isEqualTo(CANARY);
        assertThat(run(
                                machine,
                                "kubectl --kubeconfig /dev/null --server https://" + address(machine)
                                        + ":6443 --certificate-authority $OUTSIDE/ca.crt --token $(cat $OUTSIDE/token)"
                                        + get)
                        .out())
                .isEqualTo(CANARY);
    }

    /** Waits until these machines' kubelets reach the API server. A restored Node is Ready even without one, but only a kubelet recreates a mirror pod. */
    void awaitReady(String... machines) {
        for (String machine : machines) {
            run(machine, """
                    uid=$(kubectl -n kube-system get pod etcd-%s --ignore-not-found -o 'jsonpath={.metadata.uid}')
                    kubectl -n kube-system delete pod etcd-%1$s --ignore-not-found --wait=false
                    until now=$(kubectl -n kube-system get pod etcd-%1$s -o 'jsonpath={.metadata.uid}') && [ "$now" != "$uid" ]; do sleep 1; done
                    kubectl wait --for=condition=Ready --timeout=3m node/%1$s
                    """.formatted(machine));
        }
    }

    EtcdApi etcd(String machine) {
        Path pki = outside.path();
        return EtcdApi.of(
                "https://" + address(machine) + ":2379",
                new PemPair(pki.resolve("client.crt"), pki.resolve("client.key")).trusting(pki.resolve("etcd-ca.crt")));
    }

    /** Runs a script as root on a machine, up to the first command that fails. */
    CommandResult tryRun(String machine, String script) {
        return command(machine, script).run();
    }

    CommandResult run(String machine, String script) {
        return tryRun(machine, script).orFail();
    }

    RunningCommand start(String machine, String script) {
        return command(machine, script).start();
    }

    void hack(String script, String... arguments) {
        script(script, arguments).run().orFail();
    }

    private Command command(String machine, String script) {
        return script("cluster", "exec", machine, "bash", "-ec", ". " + outside.path() + "/environment\n" + script);
    }

    private Command script(String name, String... arguments) {
        return Command.of(REPOSITORY.resolve("hack").resolve(name), arguments)
                .environment(
                        "REKINDLE_CLUSTER", outside.path().resolve("cluster").toString())
                .environment("REKINDLE_AS_BUILT", "1")
                .within(TIMEOUT);
    }

    private static String address(String machine) {
        return NETWORK + 1 + machine.substring(1);
    }

    @Override
    public void close() {
        try (outside) {
            if (bucket != null) {
                bucket.close();
            }
            script("cluster", "logs", REPOSITORY.resolve("target/kubeadm-logs").toString())
                    .run();
            hack("cluster", "down");
        }
    }
}
