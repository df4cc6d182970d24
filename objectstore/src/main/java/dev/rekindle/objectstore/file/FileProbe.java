package dev.rekindle.objectstore.file;

import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.ProbeRun;
import dev.rekindle.objectstore.StoreProbe;
import dev.rekindle.objectstore.StoreProbe.Check;
import dev.rekindle.objectstore.StoreProbe.Finding;
import dev.rekindle.objectstore.StoreProbe.Verdict;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;
import java.util.Set;

/** Probes a directory with a temporary file. */
final class FileProbe {

    private final FileStore store;
    private final ObjectPrefix prefix;
    private final ProbeRun probe;

    FileProbe(FileStore store, ObjectPrefix prefix) {
        this.store = store;
        this.probe = new ProbeRun(store);
        this.prefix = prefix;
    }

    StoreProbe run() throws ObjectStoreException {
        ObjectKey key = StoreProbe.key(prefix);
        Optional<StoredObject> stored = probe.put(
                "a file was written, synced and published",
                () -> store.create(key, Metadata.NONE, ProbeRun.CANARY_BYTES));
        if (stored.isPresent()) {
            checkOperations(stored.get());
        }
        probe.add(publicAccess());
        return probe.result(Optional.empty());
    }

    private void checkOperations(StoredObject stored) {
        probe.checkReads(stored, "size and version are reported");
        probe.attempt(Check.LIST, "the file is listed", () -> store.list(prefix));
        try (Upload second = store.create(stored.key(), Metadata.NONE, 1)) {
            probe.add(Check.CREATE_ONLY, Verdict.BAD, "a write to an existing name was not rejected: " + second.key());
        } catch (ObjectStoreException e) {
            boolean refused = e.kind() == Kind.ALREADY_EXISTS;
            probe.add(
                    Check.CREATE_ONLY,
                    refused ? Verdict.GOOD : Verdict.BAD,
                    refused ? "a write to an existing name is rejected" : String.valueOf(e.getMessage()));
        }
        probe.attempt(Check.DELETE, "the probe file was deleted", () -> {
            store.delete(stored.key(), stored.version());
            return stored;
        });
    }

    /**
     * Checks the directory mode. Snapshots have mode 0600, but anyone who can write to the directory can replace them.
     */
    private Finding publicAccess() throws ObjectStoreException {
        Path directory = store.root();
        try {
            Set<PosixFilePermission> mode = Files.getPosixFilePermissions(directory);
            return mode.contains(PosixFilePermission.OTHERS_WRITE)
                    ? new Finding(
                            Check.PUBLIC_ACCESS,
                            Verdict.WARNING,
                            "all users can write to " + directory + "; remove that permission (chmod o-w)")
                    : new Finding(Check.PUBLIC_ACCESS, Verdict.GOOD, "only owner and group may write");
        } catch (IOException e) {
            throw FileErrors.explain("inspect", directory, e);
        }
    }
}
