package dev.rekindle.e2e.restore;

import static java.util.Objects.requireNonNull;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.TestCache;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The controller as a pod, installed from {@code config/default}. It reconciles all namespaces, so no other test may
 * run at the same time.
 */
final class InstalledController implements AutoCloseable {
    private static final String SYSTEM = "rekindle-system";
    private static final String NAME = "rekindle-controller";
    private static final Path CONFIG = Path.of("..", "..", "config", "default");
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final KubernetesClient admin;
    private final String namespace;

    private InstalledController(KubernetesClient admin, String namespace) {
        this.admin = admin;
        this.namespace = namespace;
    }

    /** Installs it, and waits until it is ready. */
    static InstalledController start(KubernetesClient admin, String namespace) {
        String yaml = Command.of(TestCache.binary("kube-api", "kubectl"), "kustomize", CONFIG.toString())
                .run()
                .orFail()
                .out();
        admin.load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8)))
                .fieldManager(RunningController.FIELD_MANAGER)
                .forceConflicts()
                .serverSideApply();
        return await(admin, namespace);
    }

    /** Installs it with an adjustable clock. */
    static InstalledController startWithClock(KubernetesClient admin, String namespace) {
        InstalledController installed = start(admin, namespace);
        installed.clock().mount();
        return await(admin, namespace);
    }

    /** Requires {@link #startWithClock}. */
    ControllerClock clock() {
        return new ControllerClock(admin, SYSTEM, NAME);
    }

    /** Returns one schedule's values from {@code /metrics}, by metric name. */
    Map<String, Double> metricsOf(String schedule) {
        Pattern line = Pattern.compile("(etcd_backup\\w+)\\{.*schedule=\"" + schedule + "\"[^}]*\\} (\\S+)");
        return metrics()
                .lines()
                .map(line::matcher)
                .filter(Matcher::matches)
                .collect(Collectors.toMap(
                        found -> found.group(1), found -> Double.valueOf(found.group(2)), Math::max, TreeMap::new));
    }

    private String metrics() {
        String pod = pods().getFirst().getMetadata().getName();
        return requireNonNull(admin.raw("/api/v1/namespaces/" + SYSTEM + "/pods/" + pod + ":8080/proxy/metrics"));
    }

    /** Waits until an already installed controller is ready. */
    static InstalledController await(KubernetesClient admin, String namespace) {
        var installed = new InstalledController(admin, namespace);
        Await.pollSlowly("the controller to be ready", TIMEOUT, installed::isReady, installed::log);
        return installed;
    }

    /** Kills the pod without warning, like a node failure. The Deployment replaces it. */
    void kill() {
        admin.pods()
                .inNamespace(SYSTEM)
                .withLabel("app.kubernetes.io/name", NAME)
                .withGracePeriod(0)
                .delete();
    }

    private boolean isReady() {
        return Optional.ofNullable(admin.apps()
                        .deployments()
                        .inNamespace(SYSTEM)
                        .withName(NAME)
                        .get())
                .filter(found -> found.getStatus() != null)
                .filter(found -> Objects.equals(
                        found.getStatus().getObservedGeneration(),
                        found.getMetadata().getGeneration()))
                .filter(found -> Integer.valueOf(1).equals(found.getStatus().getUpdatedReplicas())
                        && Integer.valueOf(1).equals(found.getStatus().getReadyReplicas()))
                .isPresent();
    }

    private String log() {
        try {
            return "; it says: "
                    + admin.apps()
                            .deployments()
                            .inNamespace(SYSTEM)
                            .withName(NAME)
                            .tailingLines(50)
                            .getLog();
        } catch (RuntimeException e) {
            return "; it has no log: " + e.getMessage();
        }
    }

    /** Creates the destination {@code offsite} for the namespace's BackupStore, and waits until it is ready. */
    void addDestinationOffsite() {
        HowTo.run("""
                kubectl -n rekindle-system create secret generic offsite --from-literal=accessKeyID=minio-owner --from-literal=secretAccessKey=minio-owner-secret
                kubectl apply -f - <<END
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupDestination
                metadata: {name: offsite}
                spec:
                  s3:
                    bucket: backups
                    endpoint: http://store.%1$s.svc:9000
                    plainHttp: Allowed
                    privateNetworks: Allowed
                    credentials: {from: Secret, secret: {name: offsite}}
                  namespaces: {from: Names, names: [%1$s]}
                END
                """.formatted(namespace));
        awaitReady("offsite");
    }

    /** Waits until a destination has passed its probe. */
    void awaitReady(String destination) {
        Await.pollSlowly(
                "EtcdBackupDestination/" + destination + " to be ready",
                TIMEOUT,
                () -> destination(destination).flatMap(found -> Optional.ofNullable(found.getStatus())).stream()
                        .flatMap(status -> status.conditions().stream())
                        .anyMatch(one -> one.type().equals("Ready")
                                && one.status().toString().equalsIgnoreCase("true")),
                () -> "; it is " + destination(destination) + log());
    }

    private Optional<EtcdBackupDestination> destination(String name) {
        return Optional.ofNullable(
                admin.resources(EtcdBackupDestination.class).withName(name).get());
    }

    /** Waits until a backup has ended. */
    EtcdBackupStatus awaitEnd(String name) {
        Await.pollSlowly(
                "EtcdBackup/" + name + " to be over",
                TIMEOUT,
                () -> status(name).map(EtcdBackupStatus::terminal).orElse(false),
                () -> "; last seen: " + status(name) + log());
        return status(name).orElseThrow();
    }

    private Optional<EtcdBackupStatus> status(String name) {
        return Optional.ofNullable(admin.resources(EtcdBackup.class)
                        .inNamespace(namespace)
                        .withName(name)
                        .get())
                .flatMap(found -> Optional.ofNullable(found.getStatus()));
    }

    /** Deletes the controller and waits until it is gone. The rest of the installation stays. */
    @Override
    public void close() {
        admin.apps().deployments().inNamespace(SYSTEM).withName(NAME).delete();
        Await.pollSlowly("the controller to be gone", TIMEOUT, () -> pods().isEmpty());
        clock().unmount();
    }

    private List<Pod> pods() {
        return admin.pods()
                .inNamespace(SYSTEM)
                .withLabel("app.kubernetes.io/name", NAME)
                .list()
                .getItems();
    }
}
