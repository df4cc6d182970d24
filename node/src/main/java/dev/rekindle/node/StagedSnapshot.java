package dev.rekindle.node;

import com.google.protobuf.ByteString;
import dev.rekindle.common.tls.PemCertificates;
import dev.rekindle.node.controlplane.Distribution;
import dev.rekindle.node.controlplane.EncryptionConfig;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.node.controlplane.Profile;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.node.controlplane.StoredObjects;
import dev.rekindle.snapshot.RevisionUnavailableException;
import dev.rekindle.snapshot.Row;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks that a staged database fits a node: the API server must be able to read it, and its clients to trust the node. */
final class StagedSnapshot implements AutoCloseable {
    private final SnapshotFile file;
    private final NodeRoot root;
    private final Profile profile;
    private final EncryptionConfig encryption;

    /** @param root has the files that the node will run with */
    StagedSnapshot(Path database, NodeRoot root) throws IOException {
        this.root = root;
        this.profile = Distribution.KUBEADM.profile(root);
        this.encryption = EncryptionConfig.read(root, profile.encryptionConfig());
        this.file = SnapshotFile.open(database);
    }

    /**
     * Refuses a foreign CA or a missing key, and returns what was checked. A host that runs only etcd has neither.
     *
     * @param saved the backup's own files, which decide what the snapshot cannot
     */
    List<String> requireFit(Optional<NodeRoot> saved) throws IOException, CommandFailedException {
        Optional<String> ca = caOf(root);
        return ca.isEmpty()
                ? List.of("This host runs no API server, so CA and encryption keys are not checked.")
                : List.of(requireCa(ca.get(), saved) + " " + requireKeys());
    }

    /** Returns the line of a plan that names the operator's unfinished restores. */
    Optional<String> unfinishedRestores() throws IOException {
        return UnfinishedRestores.warning(file, encryption);
    }

    private static Optional<String> caOf(NodeRoot root) throws IOException {
        return StaticPod.find(root, StaticPod.API_SERVER).flatMap(pod -> pod.file("client-ca-file"));
    }

    private String requireCa(String path, Optional<NodeRoot> saved) throws IOException, CommandFailedException {
        Optional<byte[]> expected = configMapEntry("kube-root-ca.crt", "ca.crt").map(ByteString::toByteArray);
        Optional<String> savedCa = saved.isPresent() ? caOf(saved.get()) : Optional.empty();
        if (savedCa.isPresent()) {
            expected = Optional.of(Files.readAllBytes(saved.orElseThrow().resolve(savedCa.get())));
        }
        if (expected.isEmpty()) {
            return "The backup does not tell its CA.";
        }
        if (Collections.disjoint(publicKeys(expected.get()), publicKeys(Files.readAllBytes(root.resolve(path))))) {
            throw Refusals.refused(
                    "ForeignCa",
                    "the backup is of a cluster with another CA than " + path,
                    "choose a backup of this cluster. To bring the old cluster back here, run kubeadm reset, and restore with --recovery-file");
        }
        return "The CA fits.";
    }

    /** A renewed CA keeps its key. */
    private static List<PublicKey> publicKeys(byte[] pem) throws IOException {
        try {
            return PemCertificates.parse(pem).stream()
                    .map(X509Certificate::getPublicKey)
                    .toList();
        } catch (CertificateException e) {
            throw new IOException("the cluster's CA certificate is damaged; put back /etc/kubernetes/pki", e);
        }
    }

    private String requireKeys() throws IOException, CommandFailedException {
        Map<String, Row> samples = new TreeMap<>();
        for (Row row : file.list(new byte[0])) {
            EncryptionConfig.keyOf(value(row)).ifPresent(key -> samples.putIfAbsent(key, row));
        }
        for (var sample : samples.entrySet()) {
            String key = sample.getKey();
            boolean fits = EncryptionConfig.isDecryptable(key)
                    ? encryption
                            .decrypt(sample.getValue().keyBytes(), value(sample.getValue()))
                            .isPresent()
                    : encryption.has(key);
            if (!fits) {
                throw Refusals.refused(
                        "EncryptionKeyMissing",
                        "the backup has values that are encrypted with " + key + ", and "
                                + (encryption.has(key)
                                        ? "this node's key of that name is another one"
                                        : "this node lacks that key"),
                        "add the key to "
                                + profile.encryptionConfig().orElse("an --encryption-provider-config of the API server")
                                + ", or choose another backup");
            }
        }
        return samples.isEmpty()
                ? "No value is encrypted."
                : "This node has its encryption keys: " + String.join(", ", samples.keySet()) + ".";
    }

    /** Returns an entry of a ConfigMap in {@code kube-system}. */
    private Optional<ByteString> configMapEntry(String configMap, String entry) throws IOException {
        byte[] key = (profile.prefix() + "/configmaps/kube-system/" + configMap).getBytes(StandardCharsets.UTF_8);
        try {
            return file.get(key, SnapshotFile.CURRENT)
                    .flatMap(found -> encryption.decrypt(key, ByteString.copyFrom(found.valueBytes())))
                    .flatMap(object -> StoredObjects.configMapEntry(object, entry));
        } catch (RevisionUnavailableException e) {
            throw new IllegalStateException("the current revision is always available", e);
        }
    }

    private ByteString value(Row row) throws IOException {
        return ByteString.copyFrom(file.value(row).asByteBuffer());
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
