package dev.rekindle.backup;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.manifest.Manifest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.InstantSource;

/**
 * Saves a verified snapshot to a file by running the backup pipeline on its directory. The file is synced and published
 * atomically with mode 0600, followed by {@code FILE.manifest.json}. Existing files are never replaced.
 */
public final class SnapshotSave {
    private static final String TOOL = "rekindle";

    private final BackupListener listener;
    private final InstantSource clock;

    /** Creates an instance that reports progress to the listener. */
    public SnapshotSave(BackupListener listener, InstantSource clock) {
        this.listener = listener;
        this.clock = clock;
    }

    /** Saves; fails as {@link BackupPipeline#run} does. */
    public SavedSnapshot run(SnapshotSaveRequest request) throws IOException {
        Path file = request.file().toAbsolutePath();
        Path directory = file.getParent();
        if (directory == null) {
            throw new IllegalArgumentException(file + " does not name a file");
        }
        BackupKeys keys = BackupKeys.beside(new ObjectKey(String.valueOf(file.getFileName())));
        try (FileStore store = FileStore.open(directory)) {
            BackupResult result = run(request, store, keys);
            return new SavedSnapshot(file, store.path(keys.manifest()), result);
        }
    }

    /**
     * Writes the snapshot to a pipe, which the request's file only names. After a failure, the pipe lacks at least the
     * trailing SHA-256. The caller closes it.
     */
    public BackupResult stream(SnapshotSaveRequest request, OutputStream pipe) throws IOException {
        return run(request, new PipeStore(pipe, request.file().toString()), PipeStore.KEYS);
    }

    private BackupResult run(SnapshotSaveRequest request, ObjectStore store, BackupKeys keys) throws IOException {
        var backup = new BackupRequest(
                request.endpoints(),
                request.connection(),
                keys,
                request.options(),
                Manifest.Subject.NONE,
                new Manifest.Tool(TOOL, request.toolVersion()));
        return new BackupPipeline(store, listener, clock).run(backup);
    }
}
