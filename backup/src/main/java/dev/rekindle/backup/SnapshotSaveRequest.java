package dev.rekindle.backup;

import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import java.nio.file.Path;
import java.util.List;

/**
 * The arguments of {@code rekindle snapshot save}.
 *
 * @param endpoints the members that may serve the snapshot
 * @param file a new file in an existing directory
 * @param toolVersion recorded in the manifest
 */
public record SnapshotSaveRequest(
        List<Endpoint> endpoints, ConnectionOptions connection, Path file, BackupOptions options, String toolVersion) {

    public SnapshotSaveRequest {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("no endpoint was specified");
        }
        if (file.getFileName() == null) {
            throw new IllegalArgumentException(file + " does not name a file");
        }
    }
}
