package dev.rekindle.repository.replay;

import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.catalogue.DruidDeltas;
import dev.rekindle.repository.catalogue.Listing;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.log.LoggedRevision;
import dev.rekindle.repository.log.RestorePoint;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/** The {@code Incr-…} files after a full snapshot of etcd-backup-restore. They may overlap each other and the snapshot. */
final class DruidIncrements {
    private final ObjectStore store;
    private final long base;
    private final List<StoredObject> files;

    DruidIncrements(ObjectStore store, ObjectPrefix directory, long base) throws IOException {
        this.store = store;
        this.base = base;
        this.files = Listing.all(store, directory).stream()
                .filter(file -> DruidDeltas.lastRevision(
                                file.key().value().substring(directory.value().length()))
                        > base)
                .sorted(Comparator.comparing(
                        file -> new BigInteger(file.key().name().split("-", 3)[1])))
                .toList();
    }

    long lastRevision() {
        return files.stream()
                .mapToLong(file -> DruidDeltas.lastRevision(file.key().name()))
                .max()
                .orElse(base);
    }

    long resolve(RestorePoint point) throws IOException {
        long revision = switch (point) {
            case RestorePoint.AtEnd() -> lastRevision();
            case RestorePoint.AtRevision at -> at.revision();
            case RestorePoint.AtTime(Instant time) -> revisionAt(time);
        };
        if (revision < base || revision > lastRevision()) {
            throw refusal("revision " + revision + " cannot be restored from this snapshot; choose from " + base
                    + " to " + lastRevision());
        }
        return revision;
    }

    private long revisionAt(Instant time) throws IOException {
        long revision = base - 1;
        Instant reached = Instant.MIN;
        for (StoredObject file : files) {
            for (DruidFile.Arrival arrival : DruidFile.read(store, file)) {
                long number = arrival.revision().number();
                if (number <= revision) {
                    continue;
                }
                if (arrival.time().isAfter(time)) {
                    if (revision < base) {
                        throw refusal(time + " is before the first increment after this snapshot; restore "
                                + arrival.time() + ", or use an earlier snapshot");
                    }
                    if (number > revision + 1 && time.isAfter(reached)) {
                        throw refusal(time + " is in a gap of the increments; restore " + reached
                                + ", or use a later snapshot");
                    }
                    return revision;
                }
                revision = number;
                reached = arrival.time();
            }
        }
        if (time.isAfter(reached)) {
            throw refusal("no increment reaches " + time + "; restore the end, which is revision " + lastRevision());
        }
        return revision;
    }

    /** Returns each revision once. No file is read after the target's, because there is no hash to find. */
    ChangeSource upTo(long target) {
        return visitor -> {
            long last = 0;
            var seen = new TreeMap<Long, Integer>();
            for (StoredObject file : files) {
                List<DruidFile.Arrival> arrivals = DruidFile.read(store, file);
                seen.headMap(arrivals.getFirst().revision().number()).clear();
                var revisions = new ArrayList<LoggedRevision>();
                for (DruidFile.Arrival arrival : arrivals) {
                    LoggedRevision revision = arrival.revision();
                    Integer earlier = seen.put(revision.number(), revision.hashCode());
                    if (earlier != null && earlier != revision.hashCode()) {
                        throw new LogException(
                                LogException.Reason.MISMATCH,
                                file.key() + " and another increment differ at revision " + revision.number()
                                        + "; move away the one of another history");
                    }
                    if (revision.number() > last) {
                        revisions.add(revision);
                        last = revision.number();
                    }
                }
                if (!visitor.visit(new ChangeSource.Batch(
                                revisions,
                                List.of(),
                                List.of(),
                                arrivals.getLast().time()))
                        || last >= target) {
                    return;
                }
            }
        };
    }

    private static LogException refusal(String message) {
        return new LogException(LogException.Reason.NOT_RESTORABLE, message);
    }
}
