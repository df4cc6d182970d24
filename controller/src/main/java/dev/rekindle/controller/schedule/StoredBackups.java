package dev.rekindle.controller.schedule;

import dev.rekindle.backup.catalogue.CatalogueEntry;
import dev.rekindle.backup.catalogue.CatalogueReader;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.objectstore.ObjectPrefix;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds backups in their store by the EtcdBackup UID in each manifest. Ignores all other objects. */
final class StoredBackups {
    private StoredBackups() {}

    /** Returns the entries by EtcdBackup UID. Omits backups that are not stored at the key in their status. */
    static Map<String, CatalogueEntry> read(OpenDestination destination, List<OwnBackup> backups) throws IOException {
        var reader = new CatalogueReader(destination.store(), destination.verifier());
        var wanted = new HashMap<String, OwnBackup>();
        Set<String> directories = new HashSet<>();
        for (OwnBackup backup : backups) {
            wanted.put(backup.uid(), backup);
            directories.add(directory(backup.key()));
        }
        var found = new HashMap<String, CatalogueEntry>();
        for (String directory : directories) {
            for (CatalogueEntry entry : reader.read(new ObjectPrefix(directory)).entries()) {
                uid(entry).filter(uid -> isAsSaid(entry, wanted.get(uid))).ifPresent(uid -> found.put(uid, entry));
            }
        }
        return found;
    }

    private static boolean isAsSaid(CatalogueEntry entry, @Nullable OwnBackup backup) {
        return backup != null
                && entry.object()
                        .filter(object -> object.key().value().equals(backup.key()))
                        .isPresent();
    }

    private static Optional<String> uid(CatalogueEntry entry) {
        return entry.state()
                .readManifest()
                .flatMap(manifest -> manifest.backup().uid());
    }

    private static String directory(String key) {
        return key.substring(0, key.lastIndexOf('/') + 1);
    }
}
