package dev.rekindle.testing.kubernetes;

import dev.rekindle.testing.Command;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** The cluster that tests run in. */
final class RunningCluster implements AutoCloseable {
    private static final Duration START_DEADLINE = Duration.ofMinutes(9);

    private final KubernetesClient client;
    private final Optional<Path> toEnd;

    private RunningCluster(Path kubeconfig, Optional<Path> toEnd) {
        this.client = new KubernetesClientBuilder()
                .withConfig(Kubeconfig.read(kubeconfig))
                .build();
        this.toEnd = toEnd;
    }

    /** Uses the cluster of {@code REKINDLE_TEST_KUBECONFIG}, or else that of {@code hack/cluster}. {@code KUBECONFIG} may name one in production. */
    static RunningCluster find() {
        String given = System.getenv("REKINDLE_TEST_KUBECONFIG");
        if (given != null && !given.isEmpty()) {
            var cluster = new RunningCluster(Path.of(given), Optional.empty());
            System.err.println("using the context "
                    + cluster.client.getConfiguration().getCurrentContext().getName() + " of " + given);
            return cluster;
        }
        Path script = script();
        boolean ran = Command.of(script, "status").run().exit() == 0;
        if (!ran) {
            Command.of(script, "up").within(START_DEADLINE).run().orFail();
        }
        // The output is shell code, so evaluate it as users do. That also handles paths with spaces.
        String kubeconfig = Command.of(
                        Path.of("bash"),
                        "-c",
                        "set -e; said=$(\"$0\" env); eval \"$said\"; printf %s \"$KUBECONFIG\"",
                        script.toString())
                .run()
                .orFail()
                .out();
        return new RunningCluster(Path.of(kubeconfig), ran ? Optional.empty() : Optional.of(script));
    }

    /** Returns an admin client. */
    KubernetesClient client() {
        return client;
    }

    @Override
    public void close() {
        client.close();
        toEnd.ifPresent(script -> Command.of(script, "down").run().orFail());
    }

    private static Path script() {
        return Stream.iterate(Path.of("").toAbsolutePath(), directory -> directory != null, Path::getParent)
                .map(directory -> directory.resolve("hack").resolve("cluster"))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("hack/cluster is in no directory above this one"));
    }
}
