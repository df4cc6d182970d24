package dev.rekindle.cli.store;

import dev.rekindle.backup.ControlPlaneSource;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.objectstore.url.StoreUrl;
import java.util.List;
import java.util.Optional;

/**
 * What {@code backup} and {@code keep} back up, and where to.
 *
 * @param node present with {@code --control-plane}
 */
public record BackupJob(
        StoreUrl url, List<Endpoint> endpoints, ConnectionOptions connection, Optional<ControlPlaneSource> node) {}
