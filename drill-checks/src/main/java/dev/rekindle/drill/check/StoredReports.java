package dev.rekindle.drill.check;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.Listing;
import dev.rekindle.repository.catalogue.SmallObjects;
import dev.rekindle.repository.manifest.ManifestSigner;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps the newest reports of drills beside the backups. */
public final class StoredReports {
    private static final int MAX_PER_DRILL = 60;
    private static final int MAX_PER_DIRECTORY = 300;
    private static final String SIGNATURE = ".sig";

    private StoredReports() {}

    /** Stores a report unless it exists, and returns its key. A crash leaves no report without its signature. */
    public static ObjectKey store(
            ObjectStore store, Optional<ManifestSigner> signer, ObjectKey backup, String drill, DrillReport report)
            throws ObjectStoreException {
        String suffix = "_" + drill + ".html";
        ObjectKey key = BackupKeys.reportsOf(backup).key(BackupKeys.STAMP.format(report.started()) + suffix);
        byte[] page = HtmlReport.html(report).getBytes(StandardCharsets.UTF_8);
        if (signer.isPresent()) {
            SmallObjects.create(
                    store, key.withSuffix(SIGNATURE), signer.get().sign(page).write());
        }
        SmallObjects.create(store, key, page);
        try {
            prune(store, key, suffix);
        } catch (ObjectStoreException _) {
            // An object lock denies this for a while. The next run tries again.
        }
        return key;
    }

    private static void prune(ObjectStore store, ObjectKey newest, String suffix) throws ObjectStoreException {
        List<ObjectKey> others = Listing.all(store, BackupKeys.directoryOf(newest)).stream()
                .map(StoredObject::key)
                .filter(BackupKeys::isReport)
                .map(key -> new ObjectKey(key.value().replaceFirst("\\.sig$", "")))
                .distinct()
                .filter(key -> !key.equals(newest))
                .toList()
                .reversed();
        for (ObjectKey old : Stream.concat(
                        others.stream().skip(MAX_PER_DIRECTORY - 1),
                        others.stream()
                                .filter(key -> key.name().endsWith(suffix))
                                .skip(MAX_PER_DRILL - 1))
                .sorted()
                .toList()) {
            SmallObjects.delete(store, old);
            SmallObjects.delete(store, old.withSuffix(SIGNATURE));
        }
    }
}
