package dev.rekindle.controller.restore.source;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.CopyReport;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.ManifestNeed;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import java.util.List;
import java.util.Optional;

/**
 * The object that a restore source refers to, before it is inspected.
 *
 * @param destination the name of an EtcdBackupDestination
 * @param key relative to the destination's prefix
 * @param version empty for the version in the manifest
 * @param sha256 the expected digest of the stored bytes
 * @param recorded the object as its EtcdBackup describes it
 * @param copies advice for the user if this store is unreadable; empty if there is no copy
 */
record RequestedObject(
        String destination,
        String key,
        Optional<String> version,
        Optional<String> sha256,
        ManifestNeed need,
        Optional<StoredObjectReport> recorded,
        Optional<String> copies,
        Waivers consent) {

    /** Returns the object that an EtcdBackup has stored. */
    static RequestedObject of(StoredObjectReport stored, Optional<String> copies) {
        return new RequestedObject(
                stored.destination(),
                stored.key(),
                Optional.ofNullable(stored.version()),
                Optional.of(stored.sha256()),
                ManifestNeed.REQUIRED,
                Optional.of(stored),
                copies,
                Waivers.NONE);
    }

    /** Returns a backup that was found in a destination. */
    static RequestedObject of(String destination, CatalogueEntry entry) {
        return new RequestedObject(
                destination,
                entry.key().value(),
                Optional.empty(),
                Optional.empty(),
                ManifestNeed.REQUIRED,
                Optional.empty(),
                Optional.empty(),
                Waivers.NONE);
    }

    /** Returns the copy of a completed backup in a destination. */
    static RequestedObject ofCopy(EtcdBackup backup, String destination) throws ProblemException {
        Optional<CopyReport> found = backup.getStatus().copies().stream()
                .filter(copy -> copy.destination().equals(destination))
                .findFirst();
        if (found.isPresent() && found.get().object() != null) {
            return RequestedObject.of(found.get().object(), Optional.empty());
        }
        if (found.filter(copy -> copy.phase() != BackupPhase.FAILED).isPresent()) {
            throw new ProblemException(
                    Reason.RUNNING,
                    name(backup) + " has not been copied to " + destination + " yet; waiting for the copy");
        }
        throw new ProblemException(
                Reason.BACKUP_NOT_FOUND,
                name(backup) + " has no copy in " + destination
                        + copyHint(backup)
                                .map(hint -> "; " + hint)
                                .orElse(" or anywhere else; remove source.backup.from"));
    }

    /** Returns advice on restoring from a copy; empty if the backup has none. */
    static Optional<String> copyHint(EtcdBackup backup) {
        List<String> destinations = backup.getStatus().copies().stream()
                .filter(copy -> copy.object() != null)
                .map(CopyReport::destination)
                .toList();
        return destinations.isEmpty()
                ? Optional.empty()
                : Optional.of("a verified copy of " + name(backup) + " is in "
                        + String.join(" and in ", destinations)
                        + ": cancel this EtcdRestore if it is waiting, and create another with source: {backup: {name: "
                        + backup.getMetadata().getName() + ", from: " + destinations.getFirst() + "}}");
    }

    ObjectKey objectKey() throws ProblemException {
        try {
            return new ObjectKey(key);
        } catch (IllegalArgumentException e) {
            throw new ProblemException(Reason.BAD_REQUEST, String.valueOf(e.getMessage()), e);
        }
    }

    private static String name(EtcdBackup backup) {
        return "EtcdBackup/" + backup.getMetadata().getName();
    }

    /**
     * What the user allows for a snapshot from another tool.
     *
     * @param withoutHash the trailing SHA-256 may be missing
     * @param withoutIncrements later incremental snapshots of etcd-druid may be skipped
     */
    record Waivers(boolean withoutHash, boolean withoutIncrements) {
        static final Waivers NONE = new Waivers(false, false);
    }
}
