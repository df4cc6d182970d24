package dev.rekindle.salvage.wal;

import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Consecutive entries of one member's WAL, without damage between them. It holds 12 bytes for each. */
final class EntryRun {
    private static final int OFFSET_BITS = 40;

    private final List<WalFile> files;
    private final long first;
    private final boolean searched;

    /** The first index of each term. */
    private final NavigableMap<Long, Long> terms = new TreeMap<>();

    private final TreeSet<Long> memberChanges = new TreeSet<>();
    private final Set<Long> replaced = new HashSet<>();
    private long[] positions = new long[16];
    private int[] digests = new int[16];
    private int size;
    private long commit;

    /** @param searched whether a search found its start, so that it may be the inside of a value */
    EntryRun(List<WalFile> files, long first, boolean searched) {
        this.files = files;
        this.first = first;
        this.searched = searched;
    }

    /** Adds the next entry, or replaces an earlier one and all after it. */
    void add(RaftEntry entry, int file, long offset) {
        long index = entry.index();
        if (index <= last()) {
            if (term(index) != entry.term() || digest(index) != entry.digest()) {
                replaced.add(index);
            }
            size = (int) (index - first);
            terms.tailMap(index, true).clear();
            memberChanges.tailSet(index, true).clear();
        }
        if (size == positions.length) {
            positions = Arrays.copyOf(positions, size + size / 2);
            digests = Arrays.copyOf(digests, positions.length);
        }
        if (terms.isEmpty() || term(index) != entry.term()) {
            terms.put(index, entry.term());
        }
        if (entry.changesMembers()) {
            memberChanges.add(index);
        }
        positions[size] = ((long) file << OFFSET_BITS) | offset;
        digests[size++] = entry.digest();
    }

    void commit(long index) {
        commit = Math.max(commit, Math.min(index, last()));
    }

    /** Returns up to where the member knew these entries to be committed. It may be before the first. */
    long commit() {
        return Math.min(commit, last());
    }

    long first() {
        return first;
    }

    long last() {
        return first + size - 1;
    }

    boolean contains(long index) {
        return index >= first && index <= last();
    }

    boolean wasSearched() {
        return searched;
    }

    boolean wasReplaced(long index) {
        return replaced.contains(index);
    }

    long term(long index) {
        return Objects.requireNonNull(terms.floorEntry(index)).getValue();
    }

    long lastTerm() {
        return term(last());
    }

    /** The entries of one term. */
    record Term(long term, long first, long last) {}

    List<Term> terms() {
        return terms.entrySet().stream()
                .map(start -> new Term(
                        start.getValue(),
                        start.getKey(),
                        Objects.requireNonNullElse(terms.higherKey(start.getKey()), last() + 1) - 1))
                .toList();
    }

    SortedSet<Long> memberChanges() {
        return memberChanges;
    }

    int digest(long index) {
        return digests[(int) (index - first)];
    }

    /** Reads an entry again. */
    RaftEntry entry(long index) throws IOException {
        long position = positions[(int) (index - first)];
        WalFile file = files.get((int) (position >>> OFFSET_BITS));
        RaftEntry entry = RaftEntry.parse(WalRecord.read(file, position & ((1L << OFFSET_BITS) - 1))
                .orElseThrow(file::changed)
                .data());
        if (entry.index() != index || entry.digest() != digest(index)) {
            throw file.changed();
        }
        return entry;
    }
}
