package dev.rekindle.repository.catalogue;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.BackupKeys;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The contents of a prefix at the time of one listing.
 *
 * @param location the store's URL, without secrets
 * @param entries newest first
 * @param unnameable names of foreign objects that are not valid keys, quoted and escaped
 * @param links symbolic links, which are not followed; a link to a directory ends with {@code /}
 * @param logs the directories that have a change log, whose objects are not entries
 */
public record Catalogue(
        String location,
        ObjectPrefix prefix,
        List<CatalogueEntry> entries,
        List<String> unnameable,
        List<String> links,
        List<ObjectPrefix> logs,
        StoredHistory history) {

    /**
     * The number of entries in each state.
     *
     * @param verified complete backups that a restore trusts
     * @param suspect complete backups with a bad signature or a failed verification
     * @param incomplete objects without a manifest, and invalid or mismatched manifests
     * @param unchecked backups that could not be checked, and may well be valid
     * @param foreign everything else, including orphaned signatures and drill data
     * @param bytes the size of the objects, without manifests and signatures
     */
    public record Summary(
            int verified,
            int suspect,
            int incomplete,
            int unchecked,
            int manifestsWithoutObject,
            int foreign,
            long bytes) {}

    /** Sorts the entries. */
    public Catalogue {
        // A listing may repeat a name if the store changes meanwhile.
        unnameable = unnameable.stream().distinct().toList();
        links = List.copyOf(links);
        logs = List.copyOf(logs);
        entries = entries.stream().sorted(CatalogueEntry.NEWEST_FIRST).toList();
    }

    /** Returns the newest verified backup, whatever its history. A restore asks the repository instead. */
    public Optional<CatalogueEntry> newestVerified() {
        return entries.stream().filter(CatalogueEntry::verified).findFirst();
    }

    /** Returns a copy with other entries. */
    public Catalogue withEntries(List<CatalogueEntry> other) {
        return new Catalogue(location, prefix, other, unnameable, links, logs, history);
    }

    /** Returns what is directly below the prefix. */
    public Catalogue withoutSubdirectories() {
        var records = new TreeMap<>(history.byKey());
        records.keySet().removeIf(key -> !BackupKeys.historyOf(prefix).contains(key));
        return new Catalogue(
                location,
                prefix,
                entries.stream()
                        .filter(entry -> entry.directory().equals(prefix.value()))
                        .toList(),
                unnameable,
                links,
                logs.stream().filter(prefix::equals).toList(),
                new StoredHistory(records, history.ignored()));
    }

    /** Fails if a backup of a period could not be checked, so that an older one is never taken for the latest. */
    public void requireChecked(Instant since, Instant before) throws ObjectStoreException {
        Predicate<Instant> competes = time -> !time.isBefore(since) && time.isBefore(before);
        Optional<ObjectStoreException> failure = Stream.concat(
                        entries.stream()
                                .filter(entry -> competes.test(entry.time()))
                                .flatMap(entry -> entry.checkFailure().stream()),
                        links.stream()
                                .filter(link -> stamp(link).filter(competes).isPresent())
                                .map(LinkedParts::failure))
                .findFirst();
        if (failure.isPresent()) {
            throw new ObjectStoreException(
                    failure.get().kind(),
                    "the latest backup in " + location + prefix + " could not be checked: "
                            + failure.get().getMessage() + ", or name the backup to use",
                    failure.get());
        }
    }

    /** Returns the time in a link's name, if it is named like a backup. */
    private static Optional<Instant> stamp(String link) {
        try {
            return Optional.of(new ObjectKey(link))
                    .filter(BackupKeys::isSnapshot)
                    .flatMap(BackupKeys::stamp);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Counts entries and bytes. */
    public Summary summary() {
        int verified = 0;
        int suspect = 0;
        int incomplete = 0;
        int unchecked = 0;
        int manifestsWithoutObject = 0;
        int foreign = unnameable.size();
        for (CatalogueEntry entry : entries) {
            switch (entry.state()) {
                case BackupState.Complete _ when entry.verified() -> verified++;
                case BackupState.Complete _, BackupState.Suspect _ -> suspect++;
                case BackupState.ManifestUnreadable _ when entry.checkFailure().isPresent() -> unchecked++;
                case BackupState.ManifestUnreadable _
                when !entry.signatureCheck().permits() -> suspect++;
                case BackupState.ObjectWithoutManifest _,
                        BackupState.ManifestUnreadable _,
                        BackupState.ManifestOfAnother _ -> incomplete++;
                case BackupState.ManifestWithoutObject _ -> manifestsWithoutObject++;
                case BackupState.SignatureWithoutManifest _, BackupState.OfADrill _, BackupState.Foreign _ -> foreign++;
            }
        }
        long bytes = entries.stream().mapToLong(CatalogueEntry::size).sum();
        return new Summary(verified, suspect, incomplete, unchecked, manifestsWithoutObject, foreign, bytes);
    }
}
