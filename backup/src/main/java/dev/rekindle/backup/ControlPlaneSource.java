package dev.rekindle.backup;

import dev.rekindle.etcd.EtcdKv;
import dev.rekindle.repository.manifest.ControlPlane;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** The node of a Kubernetes control plane, whose files belong to the backup of its etcd. */
public interface ControlPlaneSource {
    /** Reads the files into a gzipped tar archive. The same files give the same bytes. */
    byte[] archive() throws IOException;

    /** Returns whether the keys and settings in an archive are still those of the node. */
    default boolean isCurrent(byte[] archive) throws IOException {
        return Arrays.equals(archive, archive());
    }

    /** Returns whether the store is on the node itself. The files go to any other store only encrypted. */
    boolean isStoreOnNode();

    /** Returns where etcd keeps its WAL, if that is known. */
    default Optional<Path> walDirectory() throws IOException {
        return Optional.empty();
    }

    /**
     * Describes the control plane, without its files.
     *
     * @param etcd the member that served the snapshot; empty if it has no quorum, and so answers no reads
     * @param revision the snapshot's revision
     */
    ControlPlane describe(Optional<EtcdKv> etcd, long revision) throws IOException;
}
