package dev.rekindle.salvage.base;

import com.google.protobuf.ByteString;
import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.bbolt.Meta;
import dev.rekindle.bbolt.Page;
import dev.rekindle.bbolt.PageLayout;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.bbolt.internal.LeafEntry;
import dev.rekindle.common.files.LocalFiles;
import dev.rekindle.repository.replay.BulkLoader;
import dev.rekindle.salvage.apply.Buckets;
import dev.rekindle.salvage.apply.MessageWriter;
import dev.rekindle.salvage.apply.Proposal;
import dev.rekindle.salvage.wal.RaftLog;
import dev.rekindle.snapshot.KeyValue;
import dev.rekindle.snapshot.Revision;
import dev.rekindle.snapshot.SnapshotFile;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds a base from whatever leaves a damaged db still has, free ones too. It takes the newest row of each key, so keys may be
 * missing, old or revived. Memory grows with the rows.
 */
public final class Carver {
    private static final ByteString SCHEDULED = ByteString.copyFromUtf8("scheduledCompactRev");
    private static final ByteString FINISHED = ByteString.copyFromUtf8("finishedCompactRev");
    private static final long LEASE_SECONDS = 60;

    private record Place(long page, int element, boolean deletion) {}

    private final Path path;
    private final BboltFile file;
    private final NavigableMap<Revision, Place> rows = new TreeMap<>();

    /** The small buckets of the newest root page that has each of them whole. */
    private final Map<String, Map<ByteString, ByteString>> buckets = new HashMap<>();

    private final NavigableMap<Long, Long> rootsByIndex = new TreeMap<>();

    private Carver(Path path, BboltFile file) {
        this.path = path;
        this.file = file;
    }

    /** Writes the base to a new file. Returns empty if the db has no row. */
    public static Optional<Base> carve(Path database, RaftLog log, Path output) throws IOException {
        int pageSize = pageSize(database);
        long pages = Files.size(database) / pageSize;
        if (pages <= 2) {
            return Optional.empty();
        }
        var meta = new Meta(pageSize, 2, 0, PageLayout.NO_FREELIST, pages, 0);
        try (BboltFile file = BboltFile.open(MetaOverlay.open(database, meta))) {
            var carver = new Carver(database, file);
            for (long page = 2; page < pages; page++) {
                carver.collect(page);
            }
            if (carver.rows.isEmpty()) {
                return Optional.empty();
            }
            carver.readBuckets();
            carver.write(carver.findStart(log), output);
        }
        return Optional.of(
                Base.of(Base.Kind.CARVED, "the rows of " + database, SnapshotFile.open(output), Optional.empty()));
    }

    private static int pageSize(Path database) throws IOException {
        try {
            return MetaOverlay.storedIn(database).chosen().pageSize();
        } catch (SnapshotCorruptException _) {
            return Base.DEFAULT_PAGE_SIZE;
        }
    }

    private void collect(long id) throws IOException {
        try {
            Page page = file.page(id);
            for (int i = 0; page.type() == Page.Type.LEAF && i < page.count(); i++) {
                if (page.isBucket(i)) {
                    rootsByIndex.put(Buckets.number(bucket(id, "meta").get(Buckets.CONSISTENT_INDEX)), id);
                    return;
                }
                Revision revision = Revision.decode(page.key(i));
                KeyValue row = KeyValue.parse(page.value(i));
                boolean deletion = Revision.isTombstone(page.key(i));
                if (row.key().byteSize() > 0 && (deletion || row.modRevision() == revision.main())) {
                    rows.put(revision, new Place(id, i, deletion));
                }
            }
        } catch (SnapshotCorruptException _) {
            // Most such pages are unused, within a large value, or of another bucket.
        }
    }

    private Map<ByteString, ByteString> bucket(long root, String name) throws IOException {
        Meta all = file.meta();
        var meta = new Meta(all.pageSize(), root, 0, PageLayout.NO_FREELIST, all.highWaterMark(), 0);
        try (BboltFile view = BboltFile.open(MetaOverlay.open(path, meta))) {
            return Buckets.read(view, name);
        }
    }

    private void readBuckets() throws IOException {
        for (String name : Base.BUCKETS) {
            for (long root : rootsByIndex.descendingMap().values()) {
                try {
                    if (!name.equals("key") && !buckets.containsKey(name)) {
                        Map<ByteString, ByteString> entries = bucket(root, name);
                        // A freed page may have become a leaf of rows.
                        if (entries.keySet().stream().noneMatch(key -> Revision.isRowKey(segment(key)))) {
                            buckets.put(name, entries);
                        }
                    }
                } catch (SnapshotCorruptException _) {
                    // An older root may have it.
                }
            }
            buckets.putIfAbsent(name, new HashMap<>());
        }
    }

    /**
     * Finds the entry of the last put before the first missing revision, or else of the last put, and drops the rows after it. The
     * log has them all. Returns the end of the log if it has neither.
     */
    private long findStart(RaftLog log) throws IOException {
        ByteString compaction = Objects.requireNonNull(buckets.get("meta")).get(SCHEDULED);
        long whole = compaction != null && Revision.isRowKey(segment(compaction))
                ? Revision.decode(segment(compaction)).main()
                : 1;
        while (rows.containsKey(new Revision(whole + 1, 0))) {
            whole++;
        }
        for (long limit : List.of(whole, rows.lastKey().main())) {
            Optional<Place> last = rows.headMap(new Revision(limit + 1, 0), false).descendingMap().values().stream()
                    .filter(place -> !place.deletion())
                    .findFirst();
            if (last.isPresent()) {
                KeyValue row = row(last.get());
                for (long index = log.last(); log.has(index); index--) {
                    if (LastRows.mayWrite(Proposal.of(log.entry(index)).request(), row)) {
                        rows.tailMap(new Revision(row.modRevision() + 1, 0)).clear();
                        return index;
                    }
                }
            }
        }
        return log.last();
    }

    private KeyValue row(Place place) throws IOException {
        return KeyValue.parse(file.page(place.page()).value(place.element()));
    }

    private void write(long index, Path output) throws IOException {
        ByteString revision = ByteString.copyFrom(new Revision(rows.lastKey().main(), 0).encode());
        Objects.requireNonNull(buckets.get("meta"))
                .putAll(Map.of(
                        Buckets.CONSISTENT_INDEX, Buckets.number(index), SCHEDULED, revision, FINISHED, revision));
        var seen = new HashSet<ByteString>();
        for (var places = rows.descendingMap().values().iterator(); places.hasNext(); ) {
            Place place = places.next();
            KeyValue row = row(place);
            if (!seen.add(Buckets.bytes(row.key())) || place.deletion()) {
                places.remove();
            } else if (row.lease() != 0) {
                // Without its lease, a key would never expire.
                Objects.requireNonNull(buckets.get("lease"))
                        .putIfAbsent(
                                Buckets.number(row.lease()),
                                new MessageWriter()
                                        .varint(1, row.lease())
                                        .varint(2, LEASE_SECONDS)
                                        .build());
            }
        }
        try (FileChannel out = LocalFiles.open(
                        output, LocalFiles.PRIVATE, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
                var loader = new BulkLoader(out, file.meta().pageSize())) {
            var root = new ArrayList<LeafEntry>();
            for (String name : Base.BUCKETS) {
                for (Place place : name.equals("key") ? rows.values() : List.<Place>of()) {
                    Page page = file.page(place.page());
                    loader.add(page.key(place.element()), page.value(place.element()));
                }
                var sorted = new TreeMap<MemorySegment, MemorySegment>(PageLayout::compareKeys);
                Objects.requireNonNull(buckets.get(name))
                        .forEach((key, value) -> sorted.put(segment(key), segment(value)));
                for (var entry : sorted.entrySet()) {
                    loader.add(entry.getKey(), entry.getValue());
                }
                root.add(LeafEntry.bucket(name, loader.endBucket(0)));
            }
            loader.finish(root);
        }
    }

    private static MemorySegment segment(ByteString bytes) {
        return MemorySegment.ofArray(bytes.toByteArray());
    }
}
