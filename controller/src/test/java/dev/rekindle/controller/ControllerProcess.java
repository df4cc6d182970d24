package dev.rekindle.controller;

import dev.rekindle.controller.restore.steps.InstalledApi;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.RunningCommand;
import dev.rekindle.testing.TemporaryDirectory;
import dev.rekindle.testing.kubernetes.ApiUser;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs the controller as a separate process, as its image does, so that a test can kill it. */
final class ControllerProcess implements AutoCloseable {
    private static final String EC_KEYS = "-Dkubernetes.certs.client.key.algo=EC";

    /** The process is too short-lived for C2 to pay off. */
    private static final String ONE_COMPILER = "-XX:TieredStopAtLevel=1";

    private final TemporaryDirectory directory;
    private final RunningCommand running;

    private ControllerProcess(TemporaryDirectory directory, RunningCommand running) {
        this.directory = directory;
        this.running = running;
    }

    /** Starts it, with destinations that find their Secrets in this namespace. */
    static ControllerProcess start(KubernetesApi api, String namespace) {
        // Other classes may have installed the policies, which look at the name.
        return start(api, new InstalledApi(api, namespace).user(), namespace, List.of(EC_KEYS, ONE_COMPILER));
    }

    /** The same as this user, to be measured. */
    static ControllerProcess start(KubernetesApi api, ApiUser user, String namespace) {
        return start(api, user, namespace, List.of(EC_KEYS));
    }

    private static ControllerProcess start(KubernetesApi api, ApiUser user, String namespace, List<String> options) {
        TemporaryDirectory directory = TemporaryDirectory.create("controller");
        return new ControllerProcess(
                directory,
                here(command(options), api, user, namespace, directory).start());
    }

    /** Starts it for up to an hour, with the heap that the image has under the Deployment's limit of 1 GiB. */
    static ControllerProcess asShipped(KubernetesApi api, String namespace) {
        TemporaryDirectory directory = TemporaryDirectory.create("controller");
        Command command = command(List.of(EC_KEYS, "-Xmx410m")).within(Duration.ofHours(1));
        return new ControllerProcess(
                directory,
                here(command, api, new InstalledApi(api, namespace).user(), namespace, directory)
                        .start());
    }

    /** Runs the command of a backup Job's pod. */
    static ControllerProcess backup(KubernetesApi api, String namespace, Job job) {
        TemporaryDirectory directory = TemporaryDirectory.create("backup-job");
        Container container =
                job.getSpec().getTemplate().getSpec().getContainers().getFirst();
        Command command = here(
                command(List.of(EC_KEYS, ONE_COMPILER)).with(container.getArgs()),
                api,
                new InstalledApi(api, namespace).user(),
                namespace,
                directory);
        for (EnvVar variable : container.getEnv()) {
            command = command.environment(variable.getName(), variable.getValue());
        }
        return new ControllerProcess(directory, command.start());
    }

    private static Command here(
            Command command, KubernetesApi api, ApiUser user, String namespace, TemporaryDirectory directory) {
        return command.environment("KUBECONFIG", api.server().kubeconfig(user).toString())
                .environment("REKINDLE_NAMESPACE", namespace)
                .environment("REKINDLE_WORK_DIRECTORY", directory.path().toString())
                .environment("REKINDLE_LOOPBACK", "Allowed")
                .environment("REKINDLE_IMAGE", "example.com/rekindle/controller:1.2.3")
                .environment("REKINDLE_PROBE_PORT", "0");
    }

    /** The program, ready to be given an environment. */
    static Command command(List<String> options) {
        return Command.of(Path.of(System.getProperty("java.home"), "bin", "java"))
                // The image's options, with 40 % of Cost.MEMORY_LIMIT as heap.
                .with(List.of("-XX:+UseSerialGC", "-Xms32m", "-Xmx307m", "-XX:+ExitOnOutOfMemoryError"))
                .with(List.of("-cp", System.getProperty("java.class.path")))
                .with(options)
                .with(List.of(Main.class.getName()))
                .within(Duration.ofMinutes(5));
    }

    long pid() {
        return running.process().pid();
    }

    /** By SIGKILL, and waits for the end. */
    void kill() throws InterruptedException {
        running.process().destroyForcibly().waitFor();
    }

    /** Sends SIGSTOP. Connections stay open. */
    void freeze() {
        signal("STOP");
    }

    /** Sends SIGCONT. */
    void thaw() {
        signal("CONT");
    }

    private void signal(String name) {
        Command.of(Path.of("/bin/kill"), "-" + name, String.valueOf(pid()))
                .run()
                .orFail();
    }

    /** By SIGTERM, and waits for the end; returns how long it took. */
    Duration stop() throws InterruptedException {
        long begun = System.nanoTime();
        running.process().destroy();
        running.process().waitFor();
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    /** Waits until it ends by itself; its exit code. */
    int awaitExit(Duration within) {
        Await.until("the process to end", within, () -> !running.process().isAlive());
        return running.process().exitValue();
    }

    /** Returns the output so far. */
    String output() {
        return running.output();
    }

    @Override
    public void close() {
        // The process can write until it has exited.
        running.process().destroyForcibly().onExit().join();
        running.close();
        directory.close();
    }
}
