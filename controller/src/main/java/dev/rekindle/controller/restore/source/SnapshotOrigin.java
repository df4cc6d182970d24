package dev.rekindle.controller.restore.source;

import java.util.Optional;

/**
 * The etcd that a snapshot was taken from, at the time of the backup.
 *
 * @param clusterId lower-case hex
 * @param clusterUid of the EtcdCluster or StatefulSet
 */
public record SnapshotOrigin(
        Optional<String> namespace, Optional<String> cluster, String clusterId, Optional<String> clusterUid) {}
