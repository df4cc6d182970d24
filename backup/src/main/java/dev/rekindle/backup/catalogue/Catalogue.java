package dev.rekindle.backup.catalogue;

import dev.rekindle.objectstore.ObjectPrefix;
import java.util.List;
import java.util.Optional;

/**
 * The contents of a prefix at the time of one listing.
 *
 * @param location the store's URL, without secrets
 * @param entries newest first
 * @param unnameable names of foreign objects that are not valid keys, quoted and escaped
 */
public record Catalogue(String location, ObjectPrefix prefix, List<CatalogueEntry> entries, List<String> unnameable) {

    /**
     * The number of entries in each state.
     *
     * @param verified complete backups that a restore trusts
     * @param suspect complete backups with a bad signature or a failed verification
     * @param incomplete objects without a manifest, and unreadable or mismatched manifests
     * @param foreign everything else, including orphaned signatures and drill data
     * @param bytes the size of the objects, without manifests and signatures
     */
    public record Summary(
            int verified, int suspect, int incomplete, int manifestsWithoutObject, int foreign, long bytes) {}

    /** Sorts the entries. */
    public Catalogue {
        // A listing may repeat a name if the store changes meanwhile.
        unnameable = unnameable.stream().distinct().toList();
        entries = entries.stream().sorted(CatalogueEntry.NEWEST_FIRST).toList();
    }

    /** Returns the backup that a restore of the latest would use. */
    public Optional<CatalogueEntry> newestVerified() {
        return entries.stream().filter(CatalogueEntry::verified).findFirst();
    }

    /** Counts entries and bytes. */
    public Summary summary() {
        int verified = 0;
        int suspect = 0;
        int incomplete = 0;
        int manifestsWithoutObject = 0;
        int foreign = unnameable.size();
        for (CatalogueEntry entry : entries) {
            switch (entry.state()) {
                case BackupState.Complete _ when entry.verified() -> verified++;
                case BackupState.Complete _, BackupState.Suspect _ -> suspect++;
                case BackupState.ObjectWithoutManifest _,
                        BackupState.ManifestUnreadable _,
                        BackupState.ManifestOfAnother _ -> incomplete++;
                case BackupState.ManifestWithoutObject _ -> manifestsWithoutObject++;
                case BackupState.SignatureWithoutManifest _, BackupState.OfADrill _, BackupState.Foreign _ -> foreign++;
            }
        }
        long bytes = entries.stream().mapToLong(CatalogueEntry::size).sum();
        return new Summary(verified, suspect, incomplete, manifestsWithoutObject, foreign, bytes);
    }
}
