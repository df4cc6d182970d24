package dev.rekindle.controller.restore.source;

import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.ManifestNeed;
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
record Wanted(
        String destination,
        String key,
        Optional<String> version,
        Optional<String> sha256,
        ManifestNeed need,
        Optional<StoredObjectReport> recorded,
        Optional<String> copies,
        Consent consent) {

    /** Returns the object that an EtcdBackup has stored. */
    static Wanted of(StoredObjectReport stored, Optional<String> copies) {
        return new Wanted(
                stored.destination(),
                stored.key(),
                Optional.ofNullable(stored.version()),
                Optional.of(stored.sha256()),
                ManifestNeed.REQUIRED,
                Optional.of(stored),
                copies,
                Consent.NONE);
    }
}
