package dev.rekindle.localize.materialize;

import dev.rekindle.bbolt.Bucket;
import dev.rekindle.bbolt.Cursor;
import dev.rekindle.bbolt.PageLayout;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.bbolt.SnapshotCorruptException.Kind;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.TreeMap;

/** The entries of a small bucket in key order, collected for a new page. Not thread-safe. */
final class Entries {
    /**
     * The maximum bytes of keys and values held in memory. etcd's root and meta buckets have about a dozen entries, and
     * even a thousand members would be far below this.
     */
    static final long LIMIT = 8L << 20;

    private final TreeMap<MemorySegment, Entry> byKey = new TreeMap<>(PageLayout::compareKeys);
    private final String name;
    private long size;

    /** Creates an empty set. The name is used in messages. */
    Entries(String name) {
        this.name = name;
    }

    /**
     * Reads a whole bucket.
     *
     * @throws SnapshotCorruptException if it exceeds {@link #LIMIT}, or has a kind of entry that etcd does not store
     *     there
     */
    static Entries read(Bucket bucket, String name, Entry.Kind kind) throws IOException {
        Entries entries = new Entries(name);
        Cursor cursor = bucket.cursor();
        while (cursor.next()) {
            Entry.Kind found = cursor.isBucket() ? Entry.Kind.BUCKET : Entry.Kind.VALUE;
            if (found != kind) {
                throw SnapshotCorruptException.corrupt(
                                Kind.BUCKET, "entry " + PageLayout.describe(cursor.key()) + " of " + name)
                        .expected(kind.toString())
                        .found(found.toString());
            }
            entries.put(new Entry(cursor.key(), cursor.value(), found));
        }
        return entries;
    }

    /** Adds an entry, or replaces the one with the same key. */
    Entries put(Entry entry) throws SnapshotCorruptException {
        Entry old = byKey.put(entry.key(), entry);
        size += PageLayout.LEAF_ELEMENT + entry.size();
        if (old != null) {
            size -= PageLayout.LEAF_ELEMENT + old.size();
        }
        if (size > LIMIT || byKey.size() >= PageImage.MAX_ELEMENTS) {
            throw SnapshotCorruptException.corrupt(Kind.BUCKET, name)
                    .expected("at most " + PageImage.MAX_ELEMENTS + " entries in " + LIMIT + " bytes")
                    .found(byKey.size() + " entries in " + size + " bytes, or more");
        }
        return this;
    }

    Optional<Entry> get(MemorySegment key) {
        return Optional.ofNullable(byKey.get(key));
    }

    /** Returns the entries in key order. */
    Collection<Entry> all() {
        return Collections.unmodifiableCollection(byKey.values());
    }

    /** Returns the size in bytes of a page image with exactly these entries. */
    long imageSize() {
        return PageLayout.PAGE_HEADER + size;
    }
}
