package dev.rekindle.architecture.stores;

import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.backup.BackupListener;
import dev.rekindle.backup.BackupOptions;
import dev.rekindle.backup.BackupPipeline;
import dev.rekindle.backup.BackupRequest;
import dev.rekindle.backup.BackupResult;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import dev.rekindle.controller.restore.source.SnapshotSources;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.objectstore.net.AddressPolicy;
import dev.rekindle.objectstore.net.PemTls;
import dev.rekindle.objectstore.remote.SharedSecret;
import dev.rekindle.objectstore.remote.StoreServer;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.TestCa;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The controller's code that opens destinations and issues tickets, on a real API server and without reconcilers. */
final class Operator implements AutoCloseable {
    private static final Path CRDS = Path.of("..", "..", "config", "crd");

    private final KubernetesClient client;
    private final String namespace;
    private final Path webIdentityToken;
    private final Destinations destinations;
    private final SnapshotSources sources;
    private final List<HasMetadata> created = new ArrayList<>();

    Operator(KubernetesClient client, String namespace, Path work) throws IOException {
        this.client = client;
        this.namespace = namespace;
        webIdentityToken = Files.writeString(work.resolve("web-identity"), "token");
        destinations = new Destinations(
                client,
                new Install(
                        namespace,
                        new Install.Directories(work, webIdentityToken),
                        Install.Pods.ofCluster(Optional.empty(), Map.of()),
                        AddressPolicy.Loopback.ALLOWED,
                        List.of()));
        sources = new SnapshotSources(client, destinations);
        installCrds();
        installPolicies();
    }

    private void installCrds() throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(CRDS, "rekindle.dev_*.yaml")) {
            for (Path file : files) {
                var crd = client.resource(
                        Serialization.unmarshal(Files.readString(file), CustomResourceDefinition.class));
                crd.forceConflicts().serverSideApply();
                Await.until(
                        file + " to be established",
                        Duration.ofMinutes(1),
                        () -> Serialization.asJson(crd.get().getStatus()).contains("InitialNamesAccepted"));
            }
        }
    }

    Path webIdentityToken() {
        return webIdentityToken;
    }

    void secret(String name, Map<String, String> values) {
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(namespace)
                        .endMetadata()
                        .withStringData(values)
                        .build())
                .create();
    }

    void configMap(String name, Map<String, String> values) {
        client.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(namespace)
                        .endMetadata()
                        .withData(values)
                        .build())
                .create();
    }

    /** Returns a name that no other test uses. */
    String destinationName(String row) {
        return "options-" + Integer.toHexString((namespace + row).hashCode());
    }

    void destination(String row, String spec) {
        created.add(client.resource(Serialization.unmarshal(
                        "metadata: {name: %s}\nspec: {namespaces: {from: All}, %s}"
                                .formatted(destinationName(row), spec),
                        EtcdBackupDestination.class))
                .create());
    }

    /** Starts the volume server of the rows' destinations in this process. The caller closes it. */
    StoreServer serveVolume(Path directory, TestCa.PemPair identity, String... rows) throws IOException {
        SharedSecret shared = SharedSecret.random();
        String certificate = Files.readString(identity.certificate());
        String key = Files.readString(identity.key());
        StoreServer server = StoreServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                FileStore.open(directory),
                PemTls.identity(certificate, key),
                shared,
                InstantSource.system());
        String url = "https://127.0.0.1:" + server.address().getPort();
        for (String row : rows) {
            secret(
                    "volume-" + destinationName(row),
                    Map.of("url", url, "tls.crt", certificate, "tls.key", key, "request-secret", shared.base64()));
        }
        return server;
    }

    /** Installs the admission policies without which the controller refuses {@code source.object} and some destinations. */
    private void installPolicies() throws IOException {
        for (String file : List.of("access.yaml", "controller-only.yaml")) {
            client.resourceList(Files.readString(CRDS.resolveSibling("policy").resolve(file))).items().stream()
                    .filter(item -> item.getMetadata()
                            .getName()
                            .matches("(restore-access|destination-access|controller-only)\\..*"))
                    .forEach(item -> created.add(client.resource(item).create()));
        }
    }

    /** Chooses the snapshot of a restore whose etcd is down. */
    ChosenSnapshot choose(String source) throws ProblemException {
        String restore = """
                metadata: {name: back, namespace: %s, uid: back, creationTimestamp: '%s'}
                spec: {source: {%s}, target: {statefulSet: {name: edge}}}
                """.formatted(namespace, Instant.now(), source);
        return sources.choose(Serialization.unmarshal(restore, EtcdRestore.class), Optional.empty());
    }

    /** Creates the row's destination, backs up to it, and returns a restore that has chosen that backup. */
    EtcdRestore backUp(StoreRow row, EtcdProcess etcd) throws IOException, ProblemException {
        String name = destinationName(row.name());
        destination(row.name(), row.destination().orElseThrow());
        BackupKeys keys = BackupKeys.of(ObjectPrefix.ROOT, namespace, "edge", "nightly", Instant.now());
        BackupResult result;
        try (OpenDestination open = destinations.openToWrite(name, namespace)) {
            result = new BackupPipeline(open.store(), BackupListener.SILENT, InstantSource.system())
                    .run(new BackupRequest(
                            List.of(Endpoint.parse(etcd.clientUrl(), Endpoint.Scheme.HTTP)),
                            ConnectionOptions.DEFAULTS,
                            keys,
                            BackupOptions.DEFAULTS,
                            new Manifest.Subject(
                                    Optional.of("nightly"),
                                    Optional.of(namespace),
                                    Optional.empty(),
                                    Optional.of("edge"),
                                    Optional.empty()),
                            new Manifest.Tool("rekindle", "test")));
        }
        Manifest manifest = result.manifest();
        return Serialization.unmarshal(
                """
                metadata: {name: back, namespace: %1$s}
                spec:
                  source: {object: {destination: {name: %2$s}, key: %3$s}}
                  target: {statefulSet: {name: edge}}
                status:
                  token: options
                  aftermath: {revisionBump: 0}
                  object: {destination: %2$s, key: %3$s, version: %4$s, size: %5$d, sha256: "%6$s"}
                  snapshot: {size: %5$d, sha256: "%6$s", revision: %7$d}
                """.formatted(
                                namespace,
                                name,
                                keys.object().value(),
                                Serialization.asJson(result.object().version().value()),
                                manifest.object().size(),
                                manifest.object().sha256(),
                                manifest.snapshot().revision()),
                EtcdRestore.class);
    }

    /** Returns the files of the Secret that the restore's pods mount. */
    Map<String, String> ticket(EtcdRestore restore) throws ProblemException {
        return sources.ticket(restore, Duration.ofMinutes(10)).files();
    }

    @Override
    public void close() {
        created.forEach(resource -> client.resource(resource).delete());
    }
}
