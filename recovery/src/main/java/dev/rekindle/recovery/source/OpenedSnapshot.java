package dev.rekindle.recovery.source;

import dev.rekindle.node.controlplane.EncryptionConfig;
import dev.rekindle.snapshot.SnapshotFile;
import java.io.IOException;

/**
 * A snapshot that was verified whole. Closing it frees its decoded copy, if it has one.
 *
 * @param description one line that says which backup it is, without credentials
 * @param options quoted flags that select this snapshot again; credentials in a URL are replaced by a placeholder
 * @param encryptionConfig the keys among the backup's files, if any
 */
public record OpenedSnapshot(SnapshotFile file, String description, String options, EncryptionConfig encryptionConfig)
        implements AutoCloseable {
    @Override
    public void close() throws IOException {
        file.close();
    }
}
