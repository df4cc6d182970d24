package dev.rekindle.controller.restore.preflight;

import dev.rekindle.api.Condition;
import dev.rekindle.api.ConditionStatus;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.CopyReport;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.SourceReport;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.destination.DiscoveryReport;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.controller.InstalledCrds;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.etcd.PodMemberResolver;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.restore.preflight.Preflight.PreflightResult;
import dev.rekindle.controller.restore.source.SnapshotSources;
import dev.rekindle.controller.restore.state.MemberConnector.PodIpConnector;
import dev.rekindle.controller.restore.steps.InstalledApi;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.status.Conditions;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.objectstore.net.AddressPolicy;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.Publication;
import dev.rekindle.repository.encoding.EncodedUpload;
import dev.rekindle.repository.encoding.PrivateKeys;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestContent;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.snapshot.SnapshotScanner;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.PreparedSnapshot;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.S3Bucket;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;

/**
 * A namespace on a real API server with Rekindle's CRDs and policies, and a destination with real snapshots. No
 * controller runs: tests write statuses under the controller's identity.
 */
final class PreflightFixture implements AutoCloseable {
    static final Instant BACKUP_TIME = Instant.parse("2026-11-27T03:16:00Z");
    static final String CLUSTER_ID = "cafe";

    private static final String CONTROLLER = "system:serviceaccount:rekindle-system:rekindle-controller";
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final KubernetesApi api;
    private final String namespace;
    private final KubernetesClient controller;
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();
    private final Path work;

    private PreflightFixture(KubernetesApi api, String namespace, Path work) {
        this.api = api;
        this.namespace = namespace;
        this.work = work;
        this.controller = new KubernetesClientBuilder()
                .withConfig(api.server().config(api.user(CONTROLLER, "system:masters")))
                .withHttpClientBuilderConsumer(builder -> builder.addOrReplaceInterceptor("record", new Interceptor() {
                    @Override
                    public void before(BasicBuilder request, HttpRequest sent, RequestTags tags) {
                        requests.add(sent.method() + " " + sent.uri());
                    }
                }))
                .build();
    }

    /** Installs everything and enables the namespace. The destination is named after the namespace. */
    static PreflightFixture of(KubernetesApi api, TestNamespace namespace, S3Bucket bucket) {
        PreflightFixture fixture = withoutInjection(api, namespace, bucket);
        Await.until(
                "pods to be injected",
                TIMEOUT,
                () -> new AdmissionProbe(api.client())
                        .check(namespace.name())
                        .whyNoMutation()
                        .isEmpty());
        return fixture;
    }

    /** Creates the fixture without waiting for mutating policies. */
    static PreflightFixture withoutInjection(KubernetesApi api, TestNamespace namespace, S3Bucket bucket) {
        try {
            Path work = Files.createTempDirectory(Files.createDirectories(Path.of("target", "work")), "scene");
            var fixture = new PreflightFixture(api, namespace.name(), work);
            fixture.install();
            fixture.label("enabled");
            fixture.destination(bucket);
            return fixture;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void install() {
        InstalledCrds.install(api.client());
        if (!isInForce()) {
            new InstalledApi(api, namespace).applyPolicies();
            Await.until("the policies to be in force", TIMEOUT, this::isInForce);
        }
    }

    /** Checks the last policy that kubectl applies. The API server loads policies in that order. */
    private boolean isInForce() {
        return new AdmissionProbe(api.client())
                .check(namespace).obstacles().stream().allMatch(one -> one.reason() == Reason.NAMESPACE_NOT_ENABLED);
    }

    /** Sets the namespace's restore label. */
    void label(String value) {
        api.client()
                .namespaces()
                .withName(namespace)
                .edit(one -> new NamespaceBuilder(one)
                        .editMetadata()
                        .addToLabels("rekindle.dev/restore", value)
                        .endMetadata()
                        .build());
    }

    private void destination(S3Bucket bucket) {
        create("""
                apiVersion: v1
                kind: Secret
                metadata: {name: keys}
                stringData: {accessKeyID: %s, secretAccessKey: %s}
                """.formatted(bucket.server().accessKey(), bucket.server().secretKey()));
        apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupDestination
                metadata: {name: %s}
                spec:
                  namespaces: {from: All}
                  s3:
                    bucket: %s
                    endpoint: %s
                    plainHttp: Allowed
                    privateNetworks: Allowed
                    credentials: {from: Secret, secret: {name: keys}}
                """.formatted(namespace, bucket.name(), bucket.server().endpoint()));
    }

    /** Sets compression and encryption for objects stored from now on. */
    void setEncoding(boolean compressed, boolean encrypted) {
        String encryption = "null";
        if (encrypted) {
            PrivateKeys own = PrivateKeys.generate();
            create("""
                    apiVersion: v1
                    kind: Secret
                    metadata: {name: private-key}
                    stringData: {privateKey: '%s'}
                    """.formatted(own.json()));
            encryption = Serialization.asJson(Map.of(
                    "privateKeySecret",
                    Map.of("name", "private-key"),
                    "recipients",
                    List.of(
                            own.publicKey().json(),
                            PrivateKeys.generate().publicKey().json())));
        }
        api.client()
                .resources(EtcdBackupDestination.class)
                .withName(namespace)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\":{\"compression\":\"" + (compressed ? "Gzip" : "None") + "\",\"encryption\":"
                                + encryption + "}}");
    }

    /** Enables discovery and restricts the destination to this namespace. */
    void enableDiscovery() {
        api.client()
                .resources(EtcdBackupDestination.class)
                .withName(namespace)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\":{\"discovery\":{},\"namespaces\":{\"from\":\"Names\",\"names\":[\"" + namespace
                                + "\"]}}}");
    }

    /**
     * Records a discovery run that found nothing.
     *
     * @param changes the number of spec changes since the run
     * @param notes what the run skipped
     */
    void recordDiscovery(long changes, DiscoveryReport.Note... notes) {
        EtcdBackupDestination asked = api.client()
                .resources(EtcdBackupDestination.class)
                .withName(namespace)
                .get();
        asked.setStatus(new EtcdBackupDestinationStatus(
                null,
                List.of(),
                null,
                null,
                null,
                null,
                List.of(),
                new DiscoveryReport(
                        asked.getMetadata().getGeneration() - changes,
                        BACKUP_TIME,
                        null,
                        1L,
                        0L,
                        0L,
                        0L,
                        0L,
                        0L,
                        List.of(notes),
                        "nothing")));
        controller.resource(asked).updateStatus();
    }

    /** Marks a backup as discovered. */
    void markDiscovered(EtcdBackup backup) {
        patch(backup, "{\"discovered\":{\"backupUid\":\"lost\",\"time\":\"" + BACKUP_TIME + "\"}}");
    }

    /** Sets the copies in a backup's status. */
    void setCopies(EtcdBackup backup, List<CopyReport> copies) {
        patch(backup, "{\"copies\":" + Serialization.asJson(copies) + "}");
    }

    /** Patches a backup's status as the controller. */
    void patch(EtcdBackup backup, String status) {
        controller
                .resources(EtcdBackup.class)
                .inNamespace(namespace)
                .withName(backup.getMetadata().getName())
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\":" + status + "}");
    }

    KubernetesClient admin() {
        return api.client();
    }

    String namespace() {
        return namespace;
    }

    /** Returns the destinations of a controller that is installed in this namespace. */
    Destinations destinations() {
        return new Destinations(controller, installation());
    }

    KubernetesClient controller() {
        return controller;
    }

    Install installation() {
        return new Install(
                namespace,
                new Install.Directories(work, work.resolve("token")),
                Install.Pods.ofCluster(Optional.of("example.com/controller:1"), Map.of()),
                AddressPolicy.Loopback.ALLOWED,
                List.of());
    }

    SnapshotSources sources() {
        return new SnapshotSources(controller, destinations());
    }

    Targets targets() {
        return new Targets(controller);
    }

    PreflightResult runPreflight(EtcdRestore restore) {
        return runPreflight(restore, InstantSource.system());
    }

    PreflightResult runPreflight(EtcdRestore restore, InstantSource clock) {
        return new Preflight(controller, InstalledApi.IMAGES, sources(), targets(), probe(), clock).run(restore);
    }

    RunningEtcdProbe probe() {
        return new RunningEtcdProbe(members());
    }

    PodIpConnector members() {
        return new PodIpConnector(new PodMemberResolver(controller), work);
    }

    /** Returns the method and URL of the controller's API requests since the last call. */
    List<String> requests() {
        List<String> sent = List.copyOf(requests);
        requests.clear();
        return sent;
    }

    /** Creates an object in the namespace as the administrator. */
    HasMetadata create(String yaml) {
        return api.client().resource(yaml).inNamespace(namespace).create();
    }

    private void apply(String yaml) {
        api.client()
                .load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8)))
                .items()
                .forEach(item -> api.client().resource(item).serverSideApply());
    }

    /** Creates an EtcdRestore with this spec. */
    EtcdRestore restore(String name, String spec) {
        EtcdRestore restore = Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdRestore
                metadata: {name: %s}
                spec:
                """.formatted(name) + spec.indent(2), EtcdRestore.class);
        return api.client().resource(restore).inNamespace(namespace).create();
    }

    /** Sets a restore's status as the controller. */
    EtcdRestore setStatus(EtcdRestore restore, EtcdRestoreStatus status) {
        EtcdRestore now = Serialization.clone(restore);
        now.setStatus(status);
        return controller.resource(now).updateStatus();
    }

    /** Stores a real snapshot and its manifest in the bucket. */
    StoredObjectReport storeSnapshot(
            String cluster, String backup, PreparedSnapshot snapshot, UnaryOperator<Manifest> change) {
        try (OpenDestination open = destinations().open(namespace, namespace)) {
            byte[] bytes = Files.readAllBytes(snapshot.file());
            BackupKeys keys = BackupKeys.of(ObjectPrefix.ROOT, namespace, cluster, backup, BACKUP_TIME)
                    .encoded(open.encoding());
            SnapshotReport report = scanned(bytes);
            StoredObject object;
            EncodedUpload.StoredForm form;
            try (Upload upload = open.store().create(keys.object(), Metadata.NONE, bytes.length);
                    var encoded = new EncodedUpload(upload, open.encoding(), CLUSTER_ID, BACKUP_TIME)) {
                encoded.write(ByteBuffer.wrap(bytes));
                form = encoded.finish(bytes.length, report.sha256());
                object = upload.complete();
            }
            Manifest manifest = change.apply(manifest(object, form, report, cluster, backup));
            new Publication(open.store(), open.signer()).write(keys, manifest);
            return new StoredObjectReport(
                    namespace,
                    keys.object().value(),
                    object.version().value(),
                    object.size(),
                    manifest.object().sha256(),
                    null,
                    keys.manifest().value(),
                    null,
                    open.encoding().recipients().isPresent());
        } catch (IOException | ProblemException e) {
            throw new AssertionError(e);
        }
    }

    private static SnapshotReport scanned(byte[] bytes) throws IOException {
        var scanner = new SnapshotScanner(ScanOptions.snapshot().collectingRows(32L << 20));
        scanner.update(ByteBuffer.wrap(bytes));
        return scanner.finish();
    }

    private Manifest manifest(
            StoredObject object, EncodedUpload.StoredForm form, SnapshotReport report, String cluster, String backup) {
        return new Manifest(
                form.encoding().isPresent() ? Manifest.ENCODED_FORMAT : Manifest.FORMAT,
                new Manifest.StoredBytes(
                        object.key().value(),
                        object.version().value(),
                        object.size(),
                        form.sha256(),
                        object.checksum().map(Object::toString)),
                form.encoding(),
                ManifestContent.content(report, report.hashKv()),
                new Manifest.Source(
                        CLUSTER_ID,
                        "1f",
                        "m1",
                        "http://10.0.0.1:2379",
                        "3.6.16",
                        report.revision(),
                        "agreed",
                        List.of()),
                new Manifest.Subject(
                        Optional.of(backup),
                        Optional.of(namespace),
                        Optional.of("uid-" + backup),
                        Optional.of(cluster),
                        Optional.empty()),
                new Manifest.Times(BACKUP_TIME, BACKUP_TIME.plusSeconds(2), 2000),
                new Manifest.Tool("rekindle", "test"));
    }

    /** Creates a completed EtcdBackup. */
    EtcdBackup backup(String name, String cluster, StoredObjectReport object, Instant completed) {
        return backup(name, cluster, object, completed, CLUSTER_ID);
    }

    EtcdBackup backup(String name, String cluster, StoredObjectReport object, Instant completed, String clusterId) {
        EtcdBackup asked = Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata: {name: %s}
                spec: {source: {etcdCluster: {name: %s}}, destination: {name: %s}}
                """.formatted(name, cluster, namespace), EtcdBackup.class);
        EtcdBackup backup = api.client().resource(asked).inNamespace(namespace).create();
        List<Condition> conditions = new Conditions(List.of(), 1, completed).ready(Reason.COMPLETED, "stored");
        backup.setStatus(new EtcdBackupStatus(
                1L,
                BackupPhase.COMPLETED,
                "stored",
                true,
                conditions,
                cluster,
                null,
                null,
                null,
                completed.minusSeconds(9),
                completed,
                List.of(),
                object,
                List.of(),
                null,
                new SourceReport(clusterId, "1f", null, null, null, 500L, null, List.of()),
                List.of(),
                null,
                null));
        EtcdBackup written = controller.resource(backup).updateStatus();
        if (written.getStatus().conditions().stream().noneMatch(one -> one.status() == ConditionStatus.TRUE)) {
            throw new AssertionError("the status was not kept: " + Serialization.asYaml(written));
        }
        return written;
    }

    @Override
    public void close() {
        controller.close();
    }
}
