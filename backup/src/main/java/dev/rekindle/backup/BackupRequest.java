package dev.rekindle.backup;

import dev.rekindle.backup.spool.Spool;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.manifest.Manifest;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The source and the keys of a backup.
 *
 * @param endpoints the members that may serve the snapshot
 * @param subject the requesting resource, recorded in the manifest
 * @param tool the program, recorded in the manifest
 */
public record BackupRequest(
        List<Endpoint> endpoints,
        ConnectionOptions connection,
        BackupKeys keys,
        BackupOptions options,
        Manifest.Subject subject,
        Manifest.Tool tool) {

    /** The metadata key for the UID of the {@link Manifest.Subject}. It identifies an object that has no manifest. */
    public static final String OWNER = "rekindle-backup-uid";

    public BackupRequest {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("no endpoint was specified");
        }
        if (options.quorum() == BackupOptions.Quorum.SURVIVOR && endpoints.size() != 1) {
            throw new IllegalArgumentException("a backup without quorum needs exactly one endpoint");
        }
        String suffix = options.encoding().suffix();
        if (!keys.object().value().endsWith(suffix)) {
            throw new IllegalArgumentException(
                    "the object name must end with " + suffix + " to indicate its encoding: " + keys.object());
        }
    }

    /** Returns a copy with this spool. */
    public BackupRequest spooling(Optional<Spool> spool) {
        return with(options.withSpool(spool));
    }

    /** Returns a copy with these options. */
    public BackupRequest with(BackupOptions choice) {
        return new BackupRequest(endpoints, connection, keys, choice, subject, tool);
    }

    Metadata metadata() {
        return subject.uid()
                .map(uid -> new Metadata(Metadata.NONE.contentType(), Map.of(OWNER, uid)))
                .orElse(Metadata.NONE);
    }
}
