package dev.rekindle.salvage.apply;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.rekindle.bbolt.Bucket;
import dev.rekindle.repository.log.Change;
import dev.rekindle.repository.log.LoggedRevision;
import dev.rekindle.repository.replay.RowReader;
import dev.rekindle.salvage.wal.RaftLog;
import dev.rekindle.snapshot.KeyValue;
import dev.rekindle.snapshot.Revision;
import dev.rekindle.snapshot.SnapshotFile;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The live keys and the leases, as etcd's store and lessor keep them. Values stay in the base and the log. */
final class Keyspace {
    /**
     * A live key.
     *
     * @param source the index of the entry with its value, or its negated revision in the base
     * @param position the put within that entry, or the sub-revision
     */
    record Key(long created, long modified, long version, long lease, long source, int position) {
        static final Key MISSING = new Key(0, 0, 0, 0, 0, 0);
    }

    private record GrantedLease(ByteString row, SortedSet<byte[]> keys) {
        GrantedLease(ByteString row) {
            this(row, new TreeSet<>(Arrays::compareUnsigned));
        }
    }

    private final Bucket rows;
    private final RaftLog log;
    private final NavigableMap<byte[], Key> keys = new TreeMap<>(Arrays::compareUnsigned);
    private final Map<Long, GrantedLease> leases = new HashMap<>();
    private final List<Change> changes = new ArrayList<>();
    private long revision;

    /** Reads all rows of the base, and keeps the keys that are named or have a lease. */
    Keyspace(SnapshotFile base, RaftLog log, NamedKeys named) throws IOException {
        this.rows = Buckets.rows(base);
        this.log = log;
        this.revision = base.revision();
        Buckets.read(base, "lease").forEach((id, row) -> leases.put(Buckets.number(id), new GrantedLease(row)));
        RowReader.forEach(rows, stored -> {
            KeyValue row = stored.parse();
            byte[] key = row.keyBytes();
            if (stored.isDeletion()) {
                remove(key);
            } else if (row.lease() != 0 || named.mayContain(UnsafeByteOperations.unsafeWrap(key))) {
                Revision at = Revision.decode(stored.key());
                set(key, new Key(row.createRevision(), row.modRevision(), row.version(), row.lease(), -at.main(), (int)
                        at.sub()));
            } else if (!leases.isEmpty()) {
                remove(key);
            }
        });
    }

    long revision() {
        return revision;
    }

    NavigableMap<byte[], Key> within(KeyRange range) {
        byte[] begin = range.begin().toByteArray();
        return range.end().isEmpty()
                ? keys.tailMap(begin, true)
                : keys.subMap(
                        begin,
                        true,
                        range.endsAfter(range.begin()) ? range.end().toByteArray() : begin,
                        false);
    }

    boolean has(ByteString key) {
        return keys.containsKey(key.toByteArray());
    }

    ByteString value(Key key) throws IOException {
        if (key.source() < 0) {
            MemorySegment row = rows.get(new Revision(-key.source(), key.position()).encode())
                    .orElseThrow();
            return Buckets.bytes(KeyValue.parse(row).value());
        }
        return Proposal.of(log.entry(key.source()))
                .request()
                .flatten()
                .flatMap(each -> each instanceof Request.Put put && put.position() == key.position()
                        ? Stream.of(put.value())
                        : Stream.of())
                .findFirst()
                .orElseThrow();
    }

    /** Applies a put of the entry at this index. */
    void put(Request.Put put, long index) throws IOException {
        byte[] name = put.key().toByteArray();
        Key old = keys.getOrDefault(name, Key.MISSING);
        var key = new Key(
                old.version() == 0 ? revision + 1 : old.created(),
                revision + 1,
                old.version() + 1,
                put.keepsLease() ? old.lease() : put.lease(),
                put.keepsValue() ? old.source() : index,
                put.keepsValue() ? old.position() : put.position());
        set(name, key);
        changes.add(new Change(
                false,
                new MessageWriter()
                        .bytes(1, put.key())
                        .varint(2, key.created())
                        .varint(3, key.modified())
                        .varint(4, key.version())
                        .bytes(5, put.keepsValue() ? value(old) : put.value())
                        .varint(6, key.lease())
                        .build()));
    }

    void delete(KeyRange range) {
        List.copyOf(within(range).keySet()).forEach(this::delete);
    }

    private void delete(byte[] key) {
        remove(key);
        changes.add(new Change(
                true,
                new MessageWriter()
                        .bytes(1, UnsafeByteOperations.unsafeWrap(key))
                        .build()));
    }

    /** Ends a request. It takes a revision only if it has changed keys. */
    Optional<LoggedRevision> commit() {
        if (changes.isEmpty()) {
            return Optional.empty();
        }
        var done = new LoggedRevision(++revision, changes);
        changes.clear();
        return Optional.of(done);
    }

    boolean hasLease(long id) {
        return leases.containsKey(id);
    }

    /** Returns the keys of a lease in byte order; none if it does not exist. */
    SortedSet<byte[]> keysOf(long lease) {
        GrantedLease found = leases.get(lease);
        return found == null ? Collections.emptySortedSet() : found.keys();
    }

    void grant(long id, long seconds) {
        leases.putIfAbsent(
                id,
                new GrantedLease(
                        new MessageWriter().varint(1, id).varint(2, seconds).build()));
    }

    void revoke(long id) {
        List.copyOf(keysOf(id)).forEach(this::delete);
        leases.remove(id);
    }

    /** Returns the rows of bucket {@code lease}. */
    Map<ByteString, ByteString> leaseRows() {
        var bucket = new HashMap<ByteString, ByteString>();
        leases.forEach((id, lease) -> bucket.put(Buckets.number(id), lease.row()));
        return bucket;
    }

    private void set(byte[] name, Key key) {
        detach(name, keys.put(name, key));
        if (hasLease(key.lease())) {
            keysOf(key.lease()).add(name);
        }
    }

    private void remove(byte[] name) {
        detach(name, keys.remove(name));
    }

    private void detach(byte[] name, @Nullable Key old) {
        if (old != null && hasLease(old.lease())) {
            keysOf(old.lease()).remove(name);
        }
    }
}
