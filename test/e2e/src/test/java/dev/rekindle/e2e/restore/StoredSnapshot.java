package dev.rekindle.e2e.restore;

import dev.rekindle.api.DestinationReference;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.restore.ManifestNeed;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.backup.BackupListener;
import dev.rekindle.backup.BackupOptions;
import dev.rekindle.backup.BackupPipeline;
import dev.rekindle.backup.BackupRequest;
import dev.rekindle.backup.BackupResult;
import dev.rekindle.backup.member.MemberDiscovery;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.etcd.PodMemberResolver;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.e2e.pods.BackupStore;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.manifest.Manifest;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A backup in a store in this namespace, which both pods and this process can reach. */
record StoredSnapshot(String destination, String key, long revision) {

    /** Starts a store, and backs up the pods {@code name-0} and so on. */
    static StoredSnapshot take(
            KubernetesClient admin, RunningController controller, String namespace, String name, int members)
            throws ProblemException, IOException {
        createDestination(admin, namespace);
        return takeAnother(admin, controller, namespace, name, members);
    }

    /** Backs up into the existing store. */
    static StoredSnapshot takeAnother(
            KubernetesClient admin, RunningController controller, String namespace, String name, int members)
            throws ProblemException, IOException {
        BackupKeys keys = BackupKeys.of(
                ObjectPrefix.ROOT, namespace, name, "before", Clock.systemUTC().instant());
        try (OpenDestination open = controller.destinations().open(namespace, namespace);
                PrivateFiles files = controller.files()) {
            // One certificate names all members, so any pod's settings work for all.
            PodMemberResolver.MemberAccess way = controller.access(pod(admin, namespace, name + "-0"), files);
            List<Endpoint> endpoints = IntStream.range(0, members)
                    .mapToObj(ordinal -> new Endpoint(
                            way.endpoint().scheme(),
                            address(admin, namespace, name + "-" + ordinal),
                            way.endpoint().port()))
                    .toList();
            BackupResult result = new BackupPipeline(open.store(), BackupListener.SILENT, Clock.systemUTC())
                    .run(new BackupRequest(
                            endpoints,
                            way.options().withTimeouts(Duration.ofSeconds(5), Duration.ofSeconds(20)),
                            keys,
                            BackupOptions.DEFAULTS.withDiscovery(MemberDiscovery.NAMED_ONLY),
                            new Manifest.Subject(
                                    Optional.of("before"),
                                    Optional.of(namespace),
                                    Optional.empty(),
                                    Optional.of(name),
                                    Optional.empty()),
                            new Manifest.Tool("rekindle", "test")));
            return new StoredSnapshot(
                    namespace, keys.object().value(), result.report().revision());
        }
    }

    RestoreSource source() {
        return source(key, null);
    }

    /** Copies the backup with one bit flipped in the middle. Only a reader of its content can tell. */
    RestoreSource damagedCopy(RunningController controller) throws ProblemException, IOException {
        BackupKeys keys = BackupKeys.ofObject(new ObjectKey(key));
        try (OpenDestination open = controller.destinations().open(destination, destination)) {
            StoredObject damaged = copy(open.store(), keys.object(), 1);
            copy(open.store(), keys.manifest(), 0);
            return source(damaged.key().value(), damaged.version().value());
        }
    }

    /** Copies an object to the store's root, and flips these bits of its middle byte. */
    private static StoredObject copy(ObjectStore store, ObjectKey from, int bits) throws IOException {
        StoredObject object = store.head(from).orElseThrow();
        try (InputStream in = Channels.newInputStream(store.read(from, object.version(), ByteRange.ALL));
                Upload upload = store.create(new ObjectKey(from.name()), Metadata.NONE, object.size())) {
            byte[] chunk = new byte[1 << 20];
            for (long start = 0; start < object.size(); start += chunk.length) {
                int length = in.readNBytes(chunk, 0, chunk.length);
                long middle = object.size() / 2 - start;
                if (middle >= 0 && middle < length) {
                    chunk[(int) middle] ^= (byte) bits;
                }
                upload.write(ByteBuffer.wrap(chunk, 0, length));
            }
            return upload.complete();
        }
    }

    private RestoreSource source(String object, @Nullable String version) {
        return new RestoreSource(
                null,
                null,
                new RestoreSource.ObjectReference(
                        new DestinationReference(destination), object, version, null, ManifestNeed.REQUIRED));
    }

    /** Starts a store and creates a destination that is named after the namespace and limited to it. */
    static void createDestination(KubernetesClient admin, String namespace) {
        createDestination(BackupStore.start(admin, namespace), namespace);
    }

    /** Creates a destination that is limited to the store's namespace. */
    static void createDestination(BackupStore store, String name) {
        KubernetesClient admin = store.client();
        String namespace = store.namespace();
        Secret keys =
                admin.secrets().inNamespace(namespace).withName(store.name()).get();
        admin.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace("rekindle-system")
                        .endMetadata()
                        .addToData("accessKeyID", keys.getData().get("AWS_ACCESS_KEY_ID"))
                        .addToData("secretAccessKey", keys.getData().get("AWS_SECRET_ACCESS_KEY"))
                        .build())
                .create();
        admin.resource(Serialization.unmarshal(
                        """
                        apiVersion: rekindle.dev/v1alpha1
                        kind: EtcdBackupDestination
                        metadata: {name: "%s"}
                        spec:
                          s3:
                            bucket: backups
                            endpoint: http://%s:9000
                            addressing: Path
                            plainHttp: Allowed
                            privateNetworks: Allowed
                            credentials: {from: Secret, secret: {name: "%s"}}
                          namespaces: {from: Names, names: ["%s"]}
                        """.formatted(name, address(admin, namespace, store.name()), name, namespace),
                        EtcdBackupDestination.class))
                .create();
    }

    private static String address(KubernetesClient admin, String namespace, String name) {
        return pod(admin, namespace, name).getStatus().getPodIP();
    }

    private static Pod pod(KubernetesClient admin, String namespace, String name) {
        return admin.pods().inNamespace(namespace).withName(name).get();
    }
}
