package dev.rekindle.source;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.localize.decode.UnpackedSource;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.localize.source.SnapshotStream;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.replay.SnapshotBuilder;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Builds a local snapshot file from a full backup and later changes. No store is opened before {@link #build}. */
@FunctionalInterface
public interface Replay {
    /** Writes and verifies a new private file, after checking for room. Its directory is also the scratch space. */
    BuiltSnapshot build(Path file) throws IOException, RestoreException, CommandFailedException, InterruptedException;

    /** Replays the change log of a backup directory. */
    static Replay ofLog(StoreUrl url, KeyFiles keys, RestorePoint point, Caller caller) {
        return file -> {
            try (ObjectStore store = Stores.openDirectory(url, caller)) {
                Catalogue catalogue = new CatalogueReader(store, keys.verifier()).read(ObjectPrefix.ROOT);
                ChangeLog log = keys.log(store, LogPoint.onlyLog(catalogue));
                if (point instanceof RestorePoint.AtEnd) {
                    CatalogueEntry _ = BackupFinder.latest(url, catalogue, caller);
                }
                LogPoint found = LogPoint.find(List.of(log), catalogue.entries(), point, caller);
                caller.note("building " + found.describe());
                return found.build(file);
            }
        };
    }

    /** Replays the increments beside a full snapshot of etcd-druid. */
    static Replay ofIncrements(StoreUrl url, RestorePoint point, Caller caller) {
        return file -> {
            Path full = file.resolveSibling(".full-" + file.getFileName());
            StoreUrl.Opened opened = Stores.openObject(url, caller);
            try (ObjectStore store = opened.store()) {
                StoredObject object =
                        store.head(opened.key()).orElseThrow(() -> new NoSuchFileException(url.toString()));
                // Only unpacking tells the real size.
                requireRoom(file, 2 * object.size());
                download(UnpackedSource.of(TicketSource.stored(store, object, url, caller)), full);
                requireRoom(file, Files.size(full));
                return new BuiltSnapshot(
                        SnapshotBuilder.buildFromDruid(full, store, ObjectPrefix.ROOT, point, file), Optional.empty(), "", List.of());
            } finally {
                Files.deleteIfExists(full);
            }
        };
    }

    /** Copies a source to a new file. */
    static void download(SnapshotSource source, Path copy) throws IOException, RestoreException, InterruptedException {
        ByteBuffer buffer = ByteBuffer.allocate(1 << 20);
        try (SnapshotStream stream = source.open();
                FileChannel file = ScratchSpace.createPrivate(copy)) {
            while (stream.read(buffer.clear()) >= 0) {
                buffer.flip();
                while (buffer.hasRemaining()) {
                    int _ = file.write(buffer);
                }
            }
        }
    }

    /** Fails unless the volume of a new file has this many bytes free. */
    static void requireRoom(Path file, long bytes) throws IOException, CommandFailedException {
        Path directory = file.toAbsolutePath().resolveSibling("");
        long free = new PosixDisk().usableSpace(directory);
        if (free < bytes) {
            throw ErrorReport.of(
                            ExitCode.ENVIRONMENT,
                            Reason.NO_SPACE.toString(),
                            "building the snapshot needs about " + ByteSize.of(bytes) + " in " + directory
                                    + ", which has " + ByteSize.of(free)
                                    + " free; make room, or run rekindle snapshot build on another volume")
                    .asException();
        }
    }
}
