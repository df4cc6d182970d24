package dev.rekindle.source;

import dev.rekindle.localize.decode.UnpackedSource;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.replay.ReplayResult;
import dev.rekindle.repository.replay.SnapshotBuilder;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A full snapshot of etcd-druid, and the increments beside it up to a point. */
final class DruidSnapshot implements SelectedSnapshot {
    private final Source source;
    private RestorePoint point;

    DruidSnapshot(Source source, RestorePoint point) {
        this.source = source;
        this.point = point;
    }

    @Override
    public String describe() {
        return source.place() + " with its increments";
    }

    @Override
    public String flags() {
        return "--from " + source.place().argument(source.place().toString()) + " --replay-increments"
                + (point instanceof RestorePoint.AtRevision at ? " --at-revision " + at.revision() : "");
    }

    @Override
    public BuiltSnapshot build(Path file)
            throws IOException, RestoreException, CommandFailedException, InterruptedException {
        Path full = file.resolveSibling(".full-" + file.getFileName());
        ObjectStore store = source.store();
        StoredObject object = store.head(source.key())
                .orElseThrow(() -> new NoSuchFileException(source.place().toString()));
        try {
            // Only unpacking tells the real size.
            Replay.requireRoom(file, 2 * object.size());
            Replay.download(
                    UnpackedSource.of(TicketSource.stored(store, object, source.root(), source.caller())), full);
            Replay.requireRoom(file, Files.size(full));
            ReplayResult result = SnapshotBuilder.buildFromDruid(full, store, ObjectPrefix.ROOT, point, file);
            point = new RestorePoint.AtRevision(result.revision(), Optional.empty());
            return new BuiltSnapshot(result, Optional.empty(), "--at-revision " + result.revision(), List.of());
        } finally {
            Files.deleteIfExists(full);
        }
    }
}
