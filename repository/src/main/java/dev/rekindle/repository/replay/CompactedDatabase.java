package dev.rekindle.repository.replay;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import dev.rekindle.bbolt.Bucket;
import dev.rekindle.bbolt.Cursor;
import dev.rekindle.bbolt.PageLayout;
import dev.rekindle.bbolt.internal.LeafEntry;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.log.LoggedRevision;
import dev.rekindle.snapshot.Revision;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The second pass: writes the selected rows, their leases, both compaction marks and the base's other buckets, without alarms. Base and changes
 * are compacted together, because etcd counts a key's versions from its first row: a hole in a key's rows corrupts it silently.
 */
final class CompactedDatabase {
    /** For a lease that was gone before its time to live was read. Without a row, its keys would never expire. */
    static final long DEFAULT_LEASE_SECONDS = 60;

    private final BaseSnapshot base;
    private final HistoryCheck.Selection selection;
    private final BulkLoader loader;
    private final Map<MemorySegment, Map<ByteString, ByteString>> replaced = new TreeMap<>(PageLayout::compareKeys);
    private final Map<MemorySegment, LeafEntry> buckets = new TreeMap<>(PageLayout::compareKeys);

    /** The time to live of each lease that a live change uses; 0 if unknown. */
    private final Map<Long, Long> leases = new HashMap<>();

    private int number;

    CompactedDatabase(
            BaseSnapshot base,
            HistoryCheck.Selection selection,
            Map<String, Map<ByteString, ByteString>> replaced,
            BulkLoader loader) {
        replaced.forEach((name, entries) -> this.replaced.put(LeafEntry.name(name), entries));
        this.base = base;
        this.selection = selection;
        this.loader = loader;
    }

    /** Writes all pages, and returns the number of leases with an estimated time to live. */
    long write(ChangeSource source) throws IOException {
        RowReader.forEach(base.rows(), this::add);
        if (selection.target() > base.revision()) {
            source.read(this::visit);
        }
        endBucket(LeafEntry.name("key"), base.rows().sequence());
        long estimated = replaced.containsKey(LeafEntry.name("lease")) ? 0 : writeLeases();
        if (selection.compaction() > 0) {
            byte[] mark = new Revision(selection.compaction(), 0).encode();
            copy(
                    LeafEntry.name("meta"),
                    List.of(
                            LeafEntry.value(LeafEntry.name("finishedCompactRev"), mark),
                            LeafEntry.value(LeafEntry.name("scheduledCompactRev"), mark)));
        }
        // The log does not record a disarm, and etcd raises an alarm again if its cause persists.
        Optional<Bucket> alarms = bucket(LeafEntry.name("alarm"));
        if (alarms.isPresent()) {
            endBucket(LeafEntry.name("alarm"), alarms.get().sequence());
        }
        for (Cursor cursor = base.file().root().cursor(); cursor.next(); ) {
            if (!buckets.containsKey(cursor.key())) {
                copy(cursor.key(), List.of());
            }
        }
        loader.finish(buckets.values());
        return estimated;
    }

    private boolean visit(ChangeSource.Batch batch) throws IOException {
        var seconds = new HashMap<Long, Long>();
        batch.leases().forEach(lease -> seconds.put(lease.id(), lease.seconds()));
        for (LoggedRevision revision : batch.revisions()) {
            if (revision.number() <= base.revision()) {
                continue;
            }
            for (int i = 0; i < revision.changes().size(); i++) {
                StoredRow row = StoredRow.of(revision, i);
                add(row);
                long lease = selection.live().get(number) ? row.parse().lease() : 0;
                if (lease != 0) {
                    // All live keys of an ID belong to one grant, and the first look-up was the nearest to it.
                    leases.merge(lease, seconds.getOrDefault(lease, 0L), (first, next) -> first > 0 ? first : next);
                }
            }
            if (revision.number() == selection.target()) {
                return false;
            }
        }
        return true;
    }

    private void add(StoredRow row) throws IOException {
        number++;
        if (row.revision() > selection.compaction() || selection.kept().get(number)) {
            loader.add(row.key(), row.value());
        }
    }

    /** Prefers the recorded time to the base's, because an ID can be granted again. */
    private long writeLeases() throws IOException {
        MemorySegment name = LeafEntry.name("lease");
        Optional<Bucket> stored = bucket(name);
        var changed = new ArrayList<LeafEntry>();
        long estimated = 0;
        for (Map.Entry<Long, Long> lease : leases.entrySet()) {
            byte[] id = ByteBuffer.allocate(Long.BYTES).putLong(lease.getKey()).array();
            boolean recorded = lease.getValue() > 0;
            if (recorded || stored.isEmpty() || stored.get().get(id).isEmpty()) {
                var row = new byte[32];
                var out = CodedOutputStream.newInstance(row);
                out.writeInt64(1, lease.getKey());
                out.writeInt64(2, recorded ? lease.getValue() : DEFAULT_LEASE_SECONDS);
                changed.add(LeafEntry.value(MemorySegment.ofArray(id), Arrays.copyOf(row, out.getTotalBytesWritten())));
                estimated += recorded ? 0 : 1;
            }
        }
        copy(name, changed);
        return estimated;
    }

    /** Copies a bucket of the base or its replacement, with these entries added or replaced. */
    private void copy(MemorySegment name, List<LeafEntry> changed) throws IOException {
        var pending = new TreeMap<MemorySegment, MemorySegment>(PageLayout::compareKeys);
        changed.forEach(entry -> pending.put(entry.key(), entry.value()));
        Optional<Bucket> bucket = bucket(name);
        Map<ByteString, ByteString> whole = replaced.get(name);
        if (whole != null) {
            whole.forEach((key, value) -> pending.putIfAbsent(
                    MemorySegment.ofArray(key.toByteArray()), MemorySegment.ofArray(value.toByteArray())));
        } else if (bucket.isPresent()) {
            for (Cursor cursor = bucket.get().cursor(); cursor.next(); ) {
                if (cursor.isBucket()) {
                    throw new LogException(
                            LogException.Reason.NOT_RESTORABLE,
                            "the full backup has a nested bucket, which etcd never writes; restore it without later changes");
                }
                pending.putIfAbsent(cursor.key(), cursor.value());
                drain(pending.headMap(cursor.key(), true));
            }
        }
        drain(pending);
        endBucket(name, bucket.map(Bucket::sequence).orElse(0L));
    }

    private void drain(Map<MemorySegment, MemorySegment> entries) throws IOException {
        for (Map.Entry<MemorySegment, MemorySegment> entry : entries.entrySet()) {
            loader.add(entry.getKey(), entry.getValue());
        }
        entries.clear();
    }

    private void endBucket(MemorySegment name, long sequence) throws IOException {
        buckets.put(name, new LeafEntry(name, loader.endBucket(sequence), LeafEntry.Kind.BUCKET));
    }

    private Optional<Bucket> bucket(MemorySegment name) throws IOException {
        return base.file().root().bucket(name.toArray(ValueLayout.JAVA_BYTE));
    }
}
