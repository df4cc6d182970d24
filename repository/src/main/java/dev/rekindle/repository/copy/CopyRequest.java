package dev.rekindle.repository.copy;

import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.history.HistoryRecord;
import java.util.List;
import java.util.Optional;

/**
 * The arguments of a copy.
 *
 * @param destination unused keys with the same encoding suffix as the source
 * @param manifestVersion the required version of the source manifest, because another may describe another backup;
 *     empty to accept any
 * @param metadata the object metadata of the copy
 * @param history trusted records, which are stored before the copy and signed like it
 */
public record CopyRequest(
        BackupKeys source,
        BackupKeys destination,
        CopySignature signature,
        Optional<ObjectVersion> manifestVersion,
        Metadata metadata,
        List<HistoryRecord> history) {

    public CopyRequest {
        if (!BackupKeys.encoding(source.object()).equals(BackupKeys.encoding(destination.object()))) {
            throw new IllegalArgumentException(
                    "a copy must keep the .gz and .enc suffixes of its source, which indicate its encoding: "
                            + source.object() + " cannot become " + destination.object());
        }
    }

    /** Creates a request that accepts any manifest version. */
    public CopyRequest(BackupKeys source, BackupKeys destination, CopySignature signature) {
        this(source, destination, signature, Optional.empty(), Metadata.NONE, List.of());
    }

    /** Creates a request for a listed backup. */
    public static CopyRequest of(
            CatalogueEntry backup, BackupKeys destination, CopySignature signature, List<HistoryRecord> history) {
        var source =
                new BackupKeys(backup.key(), backup.manifest().orElseThrow().key());
        return new CopyRequest(source, destination, signature, Optional.empty(), Metadata.NONE, history);
    }
}
