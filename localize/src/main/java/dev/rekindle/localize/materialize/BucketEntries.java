package dev.rekindle.localize.materialize;

import dev.rekindle.bbolt.Bucket;
import dev.rekindle.bbolt.Cursor;
import dev.rekindle.bbolt.PageLayout;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.bbolt.SnapshotCorruptException.Kind;
import dev.rekindle.bbolt.internal.LeafEntry;
import dev.rekindle.bbolt.internal.PageEncoder;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.TreeMap;

/** The entries of a small bucket in key order, collected for a new page. Not thread-safe. */
final class BucketEntries {
    /**
     * The maximum bytes of keys and values held in memory. etcd's root and meta buckets have about a dozen entries, and
     * even a thousand members would be far below this.
     */
    static final long LIMIT = 8L << 20;

    private final TreeMap<MemorySegment, LeafEntry> byKey = new TreeMap<>(PageLayout::compareKeys);
    private final String name;
    private long size;

    /** Creates an empty set. The name is used in messages. */
    BucketEntries(String name) {
        this.name = name;
    }

    /**
     * Reads a whole bucket.
     *
     * @throws SnapshotCorruptException if it exceeds {@link #LIMIT}, or has a kind of entry that etcd does not store
     *     there
     */
    static BucketEntries read(Bucket bucket, String name, LeafEntry.Kind kind) throws IOException {
        BucketEntries entries = new BucketEntries(name);
        Cursor cursor = bucket.cursor();
        while (cursor.next()) {
            LeafEntry.Kind found = cursor.isBucket() ? LeafEntry.Kind.BUCKET : LeafEntry.Kind.VALUE;
            if (found != kind) {
                throw SnapshotCorruptException.corrupt(
                                Kind.BUCKET, "entry " + PageLayout.describe(cursor.key()) + " of " + name)
                        .expected(kind.toString())
                        .found(found.toString());
            }
            entries.put(new LeafEntry(cursor.key(), cursor.value(), found));
        }
        return entries;
    }

    /** Adds an entry, or replaces the one with the same key. */
    BucketEntries put(LeafEntry entry) throws SnapshotCorruptException {
        LeafEntry old = byKey.put(entry.key(), entry);
        size += PageLayout.LEAF_ELEMENT + entry.size();
        if (old != null) {
            size -= PageLayout.LEAF_ELEMENT + old.size();
        }
        if (size > LIMIT || byKey.size() >= PageEncoder.MAX_ELEMENTS) {
            throw SnapshotCorruptException.corrupt(Kind.BUCKET, name)
                    .expected("at most " + PageEncoder.MAX_ELEMENTS + " entries in " + LIMIT + " bytes")
                    .found(byKey.size() + " entries in " + size + " bytes, or more");
        }
        return this;
    }

    Optional<LeafEntry> get(MemorySegment key) {
        return Optional.ofNullable(byKey.get(key));
    }

    /** Returns the entries in key order. */
    Collection<LeafEntry> all() {
        return Collections.unmodifiableCollection(byKey.values());
    }

    /** Returns the size in bytes of a page image with exactly these entries. */
    long imageSize() {
        return PageLayout.PAGE_HEADER + size;
    }
}
