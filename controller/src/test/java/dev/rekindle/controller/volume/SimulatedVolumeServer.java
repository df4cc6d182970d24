package dev.rekindle.controller.volume;

import dev.rekindle.controller.kube.Install;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.LoopbackPort;
import dev.rekindle.testing.PrivateMount;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the volume server in the test process, with the Secret that the controller created, for tests without a node.
 */
public final class SimulatedVolumeServer implements AutoCloseable {
    private static final Duration SOON = Duration.ofMinutes(3);

    private final LoopbackPort port = LoopbackPort.reserve();
    private final Path volume;
    private final Path credentials;
    private Optional<Runnable> stopProcess = Optional.empty();
    private Optional<PrivateMount> mount = Optional.empty();

    private SimulatedVolumeServer(Path volume, Path credentials) {
        this.volume = volume;
        this.credentials = credentials;
    }

    /** Creates a server for the subdirectory {@code volume}. */
    public static SimulatedVolumeServer below(Path directory) {
        try {
            return new SimulatedVolumeServer(
                    Files.createDirectories(directory.resolve("volume")),
                    Files.createDirectories(directory.resolve("credentials")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns settings that point the controller to this server. */
    public Install.Pods pods() {
        return new Install.Pods(
                Optional.of("example.com/rekindle/controller:1.2.3"),
                Map.of(),
                service -> URI.create("https://127.0.0.1:" + port.number()));
    }

    /** Waits for the Deployment, starts the server and reports it as ready. */
    public void serve(KubernetesClient client, String namespace, String destination, String prefix) {
        String name = VolumeServer.name(destination);
        Await.until(
                "the controller to make a keeper",
                SOON,
                () -> client.apps()
                                .deployments()
                                .inNamespace(namespace)
                                .withName(name)
                                .get()
                        != null);
        Secret secret = client.secrets().inNamespace(namespace).withName(name).require();
        try {
            for (Map.Entry<String, String> value : secret.getData().entrySet()) {
                Files.write(
                        credentials.resolve(value.getKey()), Base64.getDecoder().decode(value.getValue()));
            }
            start(volume.toString(), prefix, credentials.toString(), String.valueOf(port.number()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Deployment deployment = client.apps()
                .deployments()
                .inNamespace(namespace)
                .withName(name)
                .require();
        deployment.setStatus(new DeploymentStatusBuilder()
                .withObservedGeneration(deployment.getMetadata().getGeneration())
                .withReplicas(1)
                .withUpdatedReplicas(1)
                .withReadyReplicas(1)
                .withAvailableReplicas(1)
                .build());
        client.resource(deployment).updateStatus();
    }

    /** Limits the volume's size. The server then runs in a process of its own, which sees the mount. */
    public void limitTo(long bytes) throws IOException {
        mount = Optional.of(PrivateMount.tmpfs(volume, bytes));
    }

    private void start(String... arguments) throws IOException {
        if (mount.isEmpty()) {
            stopProcess = Optional.of(startHere(arguments)::close);
            return;
        }
        Command java = Command.java()
                .with(List.of(
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        getClass().getName()))
                .with(List.of(arguments));
        stopProcess = Optional.of(mount.get().inside(java).start()::close);
        Await.until("the volume server to listen", SOON, () -> Files.exists(credentials.resolve("started")));
    }

    private static VolumeServerProcess startHere(String... arguments) throws IOException {
        return VolumeServerProcess.start(
                Path.of(arguments[0]),
                arguments[1],
                true,
                Path.of(arguments[2]),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[3])));
    }

    static void main(String[] arguments) throws IOException, InterruptedException {
        try (var _ = startHere(arguments)) {
            Files.createFile(Path.of(arguments[2], "started"));
            Thread.currentThread().join();
        }
    }

    /** Simulates the loss of the pod. */
    public void stop() {
        stopProcess.ifPresent(Runnable::run);
        stopProcess = Optional.empty();
    }

    /** Returns the served directory. */
    public Path volume() {
        return volume;
    }

    @Override
    public void close() {
        stop();
        mount.ifPresent(PrivateMount::close);
        port.close();
    }
}
