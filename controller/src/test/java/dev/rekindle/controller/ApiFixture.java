package dev.rekindle.controller;

import dev.rekindle.api.Condition;
import dev.rekindle.api.ConditionStatus;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.controller.restore.steps.InstalledApi;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.S3Access;
import dev.rekindle.testing.store.S3Bucket;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayInputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** One test's view of a real API server with the CRDs. It creates resources and waits for their status. */
public final class ApiFixture implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private final KubernetesClient client;
    private final TestNamespace namespace;
    private final TestNamespace install;
    private final List<String> destinations = new ArrayList<>();

    private ApiFixture(KubernetesClient client, TestNamespace namespace, TestNamespace install) {
        this.client = client;
        this.namespace = namespace;
        this.install = install;
    }

    /** Installs definitions and policies where they are missing, and removes what earlier tests have left. */
    public static ApiFixture of(KubernetesApi api, TestNamespace namespace) {
        new InstalledApi(api, namespace.name()).install();
        Leftovers.remove(api.client());
        return new ApiFixture(ImpersonatingClient.of(api.server().config(api.admin())), namespace, namespace);
    }

    /** Returns a fixture for another test that shares this one's controller. */
    public ApiFixture beside(TestNamespace test) {
        return new ApiFixture(client, test, namespace);
    }

    /** Returns an administrator's client that can also write statuses. */
    public KubernetesClient client() {
        return client;
    }

    /**
     * Returns the test's namespace. The controller is installed there too, unless it is {@linkplain #beside shared}.
     */
    public String namespace() {
        return namespace.name();
    }

    /** Applies documents of YAML as an administrator. */
    public void apply(String yaml) {
        client().load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8)))
                .items()
                .forEach(item -> client().resource(item).serverSideApply());
    }

    /** A Secret where the controller is installed, which is where destinations have theirs. */
    public void secret(String name, Map<String, String> values) {
        client().resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(install.name())
                        .endMetadata()
                        .withStringData(values)
                        .build())
                .createOr(NonDeletingOperation::update);
    }

    /** Changes the secret key that a destination has. */
    public void changeSecret(String destination, String secretKey) {
        client().secrets()
                .inNamespace(install.name())
                .withName(destination)
                .edit(secret -> new SecretBuilder(secret)
                        .addToStringData("secretAccessKey", secretKey)
                        .build());
    }

    /** A destination in a bucket, with the server's keys, for every namespace; its name is unique. */
    public String destination(S3Bucket bucket) {
        return destination(bucket, bucket.server().access(), "{from: All}");
    }

    /** The same with other keys or for other namespaces; {@code more} are further lines of its spec. */
    public String destination(S3Bucket bucket, S3Access access, String namespaces, String... more) {
        String name = "store-" + destinations.size() + "-" + namespace();
        String fitting = name.substring(0, Math.min(63, name.length())).replaceAll("-+$", "");
        secret(fitting, Map.of("accessKeyID", access.accessKey(), "secretAccessKey", access.secretKey()));
        apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupDestination
                metadata: {name: %s}
                spec:
                  namespaces: %s
                  s3:
                    bucket: %s
                    prefix: production/
                    endpoint: %s
                    plainHttp: Allowed
                    privateNetworks: Allowed
                    credentials: {from: Secret, secret: {name: %1$s}}
                """.formatted(fitting, namespaces, bucket.name(), access.endpoint())
                + String.join("\n", more).indent(2));
        destinations.add(fitting);
        return fitting;
    }

    /** Changes where the first destination's store is reached. */
    public void changeEndpoint(URI endpoint) {
        client().resources(EtcdBackupDestination.class)
                .withName(destinations.getFirst())
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\":{\"s3\":{\"endpoint\":\"" + endpoint + "\"}}}");
    }

    /** A destination of Google Cloud Storage with these lines in its spec. */
    public String gcs(String lines) {
        String name = "gcs-" + destinations.size() + "-" + namespace();
        String fitting = name.substring(0, Math.min(63, name.length())).replaceAll("-+$", "");
        apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupDestination
                metadata: {name: %s}
                spec:
                  namespaces: {from: All}
                  gcs:
                """.formatted(fitting) + lines.indent(4));
        destinations.add(fitting);
        return fitting;
    }

    /** A destination on a volume. */
    public String volume(String claim) {
        String name = "volume-" + namespace();
        String fitting = name.substring(0, Math.min(63, name.length())).replaceAll("-+$", "");
        apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupDestination
                metadata: {name: %s}
                spec: {namespaces: {from: All}, pvc: {claimName: %s, prefix: production/}}
                """.formatted(fitting, claim));
        destinations.add(fitting);
        return fitting;
    }

    /** A backup of one URL, named as it is, without asking the URLs that members advertise. */
    public EtcdBackup backup(String name, String destination, String url, String... more) {
        return backup(
                name,
                destination,
                "{endpoints: {name: edge, urls: [\"" + url + "\"], discovery: NamedOnly}}",
                List.of(more));
    }

    /** A backup of any source; {@code more} are further lines of its spec. */
    public EtcdBackup backup(String name, String destination, String source, List<String> more) {
        apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata: {name: %s, namespace: %s}
                spec:
                  source: %s
                  destination: {name: %s}
                """.formatted(name, namespace(), source, destination)
                + more.stream().map(line -> "  " + line + "\n").collect(Collectors.joining()));
        return Objects.requireNonNull(get(name));
    }

    public EtcdBackup get(String name) {
        return client().resources(EtcdBackup.class)
                .inNamespace(namespace())
                .withName(name)
                .get();
    }

    public EtcdBackupDestination destination(String name) {
        return client().resources(EtcdBackupDestination.class).withName(name).get();
    }

    /** Waits until a backup's status matches. */
    public EtcdBackupStatus await(String name, String what, Predicate<EtcdBackupStatus> wanted) {
        return await(name, what, TIMEOUT, wanted);
    }

    /** The same with a timeout. */
    public EtcdBackupStatus await(String name, String what, Duration within, Predicate<EtcdBackupStatus> wanted) {
        return await(name, what, within, wanted, () -> "");
    }

    /** The same, with details for the timeout message. */
    public EtcdBackupStatus await(
            String name, String what, Duration within, Predicate<EtcdBackupStatus> wanted, Supplier<String> details) {
        var found = new AtomicReference<Optional<EtcdBackupStatus>>(Optional.empty());
        Await.pollSlowly(
                name + " to be " + what,
                within,
                () -> {
                    found.set(Optional.ofNullable(get(name))
                            .map(EtcdBackup::getStatus)
                            .filter(wanted));
                    return found.get().isPresent();
                },
                () -> "\nit is: " + Serialization.asYaml(get(name)) + details.get());
        return found.get().orElseThrow(); // as it was then; by now it may be something else
    }

    /** Waits until a backup is over, with success or without. */
    public EtcdBackupStatus awaitEnd(String name) {
        return await(name, "over", status -> Boolean.TRUE.equals(status.terminal()));
    }

    /** Waits until a backup is gone. */
    public void awaitGone(String name, Duration within) {
        Await.pollSlowly(
                name + " to be gone",
                within,
                () -> get(name) == null,
                () -> "\nit is: " + Serialization.asYaml(get(name)));
    }

    /** Asks for a backup's deletion, and does not wait. */
    public void delete(String name) {
        client().resources(EtcdBackup.class)
                .inNamespace(namespace())
                .withName(name)
                .delete();
    }

    /** Whether a condition is true. */
    public static boolean isTrue(List<Condition> conditions, String type) {
        return conditions.stream()
                .anyMatch(condition -> condition.type().equals(type) && condition.status() == ConditionStatus.TRUE);
    }

    /** Deletes the destinations and backups. */
    @Override
    public void close() {
        destinations.forEach(name ->
                client().resources(EtcdBackupDestination.class).withName(name).delete());
        if (install.equals(namespace)) {
            // No controller runs that would remove the finalizers.
            deleteBackups("{\"metadata\":{\"finalizers\":null}}");
            client.close();
            return;
        }
        // There is no destination any more in which it could delete anything.
        deleteBackups("{\"spec\":{\"deletionPolicy\":\"Retain\"}}");
        Await.pollSlowly(
                "the controller to let go of the test's backups",
                TIMEOUT,
                () -> backups().isEmpty(),
                () -> "\nthere are: " + Serialization.asYaml(backups()));
    }

    /** Patches and deletes each backup that still exists. */
    private void deleteBackups(String patch) {
        for (EtcdBackup backup : backups()) {
            try {
                client().resource(backup).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
                client().resource(backup).delete();
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                    throw e;
                }
            }
        }
    }

    private List<EtcdBackup> backups() {
        return client().resources(EtcdBackup.class)
                .inNamespace(namespace())
                .list()
                .getItems();
    }
}
