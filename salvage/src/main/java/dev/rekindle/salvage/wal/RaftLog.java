package dev.rekindle.salvage.wal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The one history that the WALs of some members show: the most up-to-date log, as raft would elect it, with holes filled from
 * the others. An entry is part of it only if it is known to precede that log's end, or to be committed. Not thread-safe.
 */
public final class RaftLog {
    /** The WALs hold different entries at one place, so they are not of one history. */
    public static final class ForkException extends IOException {
        private static final long serialVersionUID = 1L;

        ForkException(long index) {
            super("the WALs differ at entry " + index);
        }
    }

    private record Piece(EntryRun run, long last) {}

    private final List<Wal> wals;
    private final List<EntryRun> runs = new ArrayList<>();

    /** For each term, the highest index that is known to be in the history. One leader wrote all of a term, so earlier ones are too. */
    private final NavigableMap<Long, Long> known = new TreeMap<>();

    /** By their first index. They do not overlap. */
    private final NavigableMap<Long, Piece> pieces = new TreeMap<>();

    private final long committed;

    public RaftLog(List<Wal> wals) throws ForkException {
        this.wals = List.copyOf(wals);
        wals.forEach(wal -> runs.addAll(wal.runs));
        dropContradicted();
        for (EntryRun run : runs) {
            boolean _ = learn(run, run.commit());
        }
        snapshots().forEach(snapshot -> known.merge(snapshot.term(), snapshot.index(), Math::max));
        propagate();
        committed = known.values().stream().mapToLong(Long::longValue).max().orElse(0);
        // A deposed leader's tail is older than what was committed after it.
        runs.stream()
                .max(Comparator.comparingLong(EntryRun::lastTerm).thenComparingLong(EntryRun::last))
                .filter(best -> known.isEmpty() || best.lastTerm() >= known.lastKey())
                .ifPresent(best -> learn(best, best.last()));
        propagate();
        runs.sort(Comparator.comparingLong(EntryRun::first));
        for (EntryRun run : runs) {
            long from = Math.max(run.first(), last() + 1);
            if (from <= knownThrough(run)) {
                pieces.put(from, new Piece(run, knownThrough(run)));
            }
        }
    }

    /** Drops what a search found and other entries contradict. It was inside a value. */
    private void dropContradicted() throws ForkException {
        var dropped = new HashSet<EntryRun>();
        for (int i = 0; i < runs.size(); i++) {
            for (EntryRun later : runs.subList(i + 1, runs.size())) {
                EntryRun earlier = runs.get(i);
                OptionalLong fork = fork(earlier, later);
                if (fork.isPresent() && !earlier.wasSearched() && !later.wasSearched()) {
                    throw new ForkException(fork.getAsLong());
                }
                fork.ifPresent(_ -> dropped.add(earlier.wasSearched() ? earlier : later));
            }
        }
        runs.removeAll(dropped);
    }

    private static OptionalLong fork(EntryRun one, EntryRun other) {
        return LongStream.rangeClosed(Math.max(one.first(), other.first()), Math.min(one.last(), other.last()))
                .filter(index -> one.term(index) == other.term(index)
                        ? one.digest(index) != other.digest(index)
                        : index <= Math.min(one.commit(), other.commit()))
                .findFirst();
    }

    private void propagate() {
        for (boolean learned = true; learned; ) {
            learned = false;
            for (EntryRun run : runs.reversed()) {
                learned |= learn(run, knownThrough(run));
            }
        }
    }

    /** Adds the entries of a run up to an index to the history, and returns whether any is new. */
    private boolean learn(EntryRun run, long through) {
        boolean learned = false;
        for (EntryRun.Term term : run.terms()) {
            long last = Math.min(term.last(), through);
            if (last >= term.first() && last > known.getOrDefault(term.term(), 0L)) {
                known.put(term.term(), last);
                learned = true;
            }
        }
        return learned;
    }

    private long knownThrough(EntryRun run) {
        for (EntryRun.Term term : run.terms().reversed()) {
            long last = Math.min(term.last(), known.getOrDefault(term.term(), 0L));
            if (last >= term.first()) {
                return last;
            }
        }
        return 0;
    }

    private Stream<Wal.Snapshot> snapshots() {
        return wals.stream().flatMap(wal -> wal.snapshots.stream()).filter(snapshot -> snapshot.index() > 0);
    }

    /** Returns the first index, or 0 if there is no entry. */
    public long first() {
        return pieces.isEmpty() ? 0 : pieces.firstKey();
    }

    /** Returns the last index, or 0 if there is no entry. */
    public long last() {
        return pieces.isEmpty() ? 0 : pieces.lastEntry().getValue().last();
    }

    /** Returns the highest index that the WALs show to be committed. */
    public long committed() {
        return committed;
    }

    public boolean has(long index) {
        Map.Entry<Long, Piece> piece = pieces.floorEntry(index);
        return piece != null && index <= piece.getValue().last();
    }

    /** Returns the last index that follows this one without a hole. It is this one if the next is missing. */
    public long reach(long index) {
        long last = index;
        while (has(last + 1)) {
            last = piece(last + 1).last();
        }
        return last;
    }

    /** Returns the indexes of the entries after this one, also beyond holes. */
    public LongStream indexesAfter(long index) {
        return pieces.entrySet().stream()
                .flatMapToLong(piece -> LongStream.rangeClosed(
                        Math.max(piece.getKey(), index + 1), piece.getValue().last()));
    }

    /** Reads an entry that the log {@linkplain #has has}. */
    public RaftEntry entry(long index) throws IOException {
        return piece(index).run().entry(index);
    }

    /** Returns the term at an index, if an entry or a snapshot tells it. */
    public OptionalLong term(long index) {
        return has(index)
                ? OptionalLong.of(piece(index).run().term(index))
                : snapshots()
                        .filter(snapshot -> snapshot.index() == index)
                        .mapToLong(Wal.Snapshot::term)
                        .findFirst();
    }

    /** Returns whether a member wrote this entry over another one. */
    public boolean wasReplaced(long index) {
        for (EntryRun run : runs) {
            if (run.wasReplaced(index)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the indexes of the entries that change the members. */
    public List<Long> memberChanges() {
        return pieces.entrySet().stream()
                .flatMap(piece ->
                        piece
                                .getValue()
                                .run()
                                .memberChanges()
                                .subSet(piece.getKey(), piece.getValue().last() + 1)
                                .stream())
                .toList();
    }

    /** Returns the last entry that a restore has written, or 0. */
    public long restoredIndex() {
        return wals.stream().mapToLong(Wal::restoredIndex).max().orElse(0);
    }

    /** Returns whether the log starts with an empty etcd. A restore leaves its mark before the first election, so no hole may be there. */
    public boolean startsEmpty() {
        return restoredIndex() == 0
                && runs.stream().anyMatch(run -> run.first() == 1 && !run.wasSearched() && run.lastTerm() > 1);
    }

    private Piece piece(long index) {
        return Objects.requireNonNull(pieces.floorEntry(index)).getValue();
    }
}
