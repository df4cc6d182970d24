package dev.rekindle.repository.catalogue;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.manifest.SignatureCheck;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds backups whose object, manifest or signature is a symbolic link. A store does not follow links, so the part would
 * look lost, and retention would delete the rest.
 */
record LinkedParts(Set<String> links) {
    /** Returns the entries, with those that have a linked part marked as not checked. */
    List<CatalogueEntry> mark(List<CatalogueEntry> entries) {
        return links.isEmpty() ? entries : entries.stream().map(this::mark).toList();
    }

    private CatalogueEntry mark(CatalogueEntry entry) {
        return missingParts(entry)
                .filter(part -> links.contains(part.value()))
                .findFirst()
                .map(link -> unchecked(entry, failure(link.value())))
                .orElse(entry);
    }

    /** Explains why a link is not checked. */
    static ObjectStoreException failure(String link) {
        return new ObjectStoreException(
                ObjectStoreException.Kind.UNSUPPORTED,
                link
                        + " is a symbolic link, which is not followed in a store; keep a backup and its manifest as files in one directory");
    }

    private static Stream<ObjectKey> missingParts(CatalogueEntry entry) {
        if (entry.state() instanceof BackupState.ManifestWithoutObject) {
            return BackupKeys.objectsOf(entry.key()).stream();
        }
        if (entry.state() instanceof BackupState.ObjectWithoutManifest) {
            return BackupKeys.manifestsOf(entry.key()).stream();
        }
        return entry.signatureCheck().permits()
                ? Stream.empty()
                : entry.manifest().stream().map(manifest -> BackupKeys.signatureOf(manifest.key()));
    }

    private static CatalogueEntry unchecked(CatalogueEntry entry, ObjectStoreException failure) {
        return new CatalogueEntry(
                entry.object(),
                entry.manifest(),
                entry.signature(),
                new BackupState.ManifestUnreadable(String.valueOf(failure.getMessage()), Optional.of(failure)),
                new SignatureCheck.NotChecked(),
                entry.time(),
                entry.files(),
                entry.logBase());
    }
}
