package dev.rekindle.repository.manifest;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The Kubernetes control plane whose etcd was backed up.
 *
 * @param distribution such as {@code kubeadm}
 * @param certificatesExpire when the first certificate among the node's files expires
 * @param encryptionKeys {@code provider:name} of each key that encrypts a value in the snapshot; absent if unknown
 * @param files absent if they were not stored, so that the cluster cannot be rebuilt from this backup
 * @param gaps what a restore from these files cannot do; absent if nothing is known
 * @param leftOut the mounts of static pods that are not among the files, each with the reason
 */
public record ControlPlane(
        String distribution,
        Optional<String> kubernetesVersion,
        String node,
        Optional<Instant> certificatesExpire,
        Optional<List<String>> encryptionKeys,
        Optional<StoredFiles> files,
        Optional<List<String>> gaps,
        Optional<List<String>> leftOut) {

    /**
     * The object with the node's files, a gzipped tar archive.
     *
     * @param encoding absent if it is not encrypted
     */
    public record StoredFiles(Manifest.StoredBytes object, Optional<StoredEncoding> encoding) {}

    public ControlPlane {
        encryptionKeys = encryptionKeys.map(List::copyOf);
        gaps = gaps.map(List::copyOf);
        leftOut = leftOut.map(List::copyOf);
    }

    /** Returns a copy with other files, or none. */
    public ControlPlane withFiles(Optional<StoredFiles> other) {
        return new ControlPlane(
                distribution, kubernetesVersion, node, certificatesExpire, encryptionKeys, other, gaps, leftOut);
    }
}
