package dev.rekindle.common.names;

/** The names under which the cluster's own etcd and its backups appear. */
public final class ControlPlaneNames {
    /** The name of the etcd in commands and statuses, and of its one schedule. */
    public static final String ETCD = "control-plane";

    /** The namespace of the DaemonSet, the schedule and the EtcdBackups. */
    public static final String NAMESPACE = "rekindle-nodes";

    /** The {@code destination.name} that means a node's own disk. */
    public static final String DESTINATION = "node";

    /** The node's own backups. This is the only store that gets the files without encryption. */
    public static final String DIRECTORY = "/var/lib/rekindle";

    /** The directory of the copies in a destination, with one below it for each node. No namespace can have this name. */
    public static final String COPY_PREFIX = "control_plane/";

    /** The verb on {@code controlplanes.rekindle.dev} that every change needs. */
    public static final String VERB = "backup-control-plane";

    private ControlPlaneNames() {}
}
