package dev.rekindle.salvage.wal;

import dev.rekindle.localize.wal.RestoredWal;
import dev.rekindle.localize.wal.WalMetadata;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What one member's WAL holds, as far as its checksums verify it. Entries are read again when they are needed. Not thread-safe.
 *
 * <p>Limits: {@value #MAX_ENTRIES} entries, {@value #MAX_DAMAGES} damaged places, and 64 MiB for a record.
 */
public final class Wal implements Closeable {
    static final int MAX_ENTRIES = 20_000_000;
    static final int MAX_DAMAGES = 2_000;

    private static final Pattern SEGMENT = Pattern.compile("[0-9a-f]{16}-[0-9a-f]{16}\\.wal");

    /**
     * A place where records are damaged or missing.
     *
     * @param afterIndex the last entry before it, or 0
     */
    public record Damage(String file, long offset, long afterIndex) {
        @Override
        public String toString() {
            return file + " at byte " + offset + (afterIndex > 0 ? ", after entry " + afterIndex : "");
        }
    }

    /**
     * The record of a raft snapshot.
     *
     * @param voters empty before etcd 3.5
     */
    public record Snapshot(long index, long term, List<Long> voters) {}

    // The scanner fills these.
    final List<WalFile> files = new ArrayList<>();
    final List<EntryRun> runs = new ArrayList<>();
    final List<Damage> damages = new ArrayList<>();
    final List<Snapshot> snapshots = new ArrayList<>();
    Optional<WalMetadata> metadata = Optional.empty();
    long commit;
    boolean torn;
    boolean endDamaged;

    private Wal() {}

    /** Lists the segments in a directory, oldest first. Other programs have {@code .wal} files too, under other names. */
    public static List<Path> segments(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(file -> isSegment(String.valueOf(file.getFileName())))
                    .sorted()
                    .toList();
        }
    }

    public static boolean isSegment(String name) {
        return SEGMENT.matcher(name).matches();
    }

    /** Reads and verifies all segments of a directory, which may be missing. */
    public static Wal read(Path directory) throws IOException {
        var wal = new Wal();
        try {
            for (Path segment : segments(directory)) {
                wal.files.add(new WalFile(segment));
            }
            new WalScanner(wal).run();
            return wal;
        } catch (IOException | RuntimeException e) {
            wal.close();
            throw e;
        }
    }

    public int fileCount() {
        return files.size();
    }

    /** Returns whether etcd can read on from the raft snapshot with this index, or from the start for 0. */
    public boolean continuesFrom(long index) {
        return snapshots.stream().anyMatch(snapshot -> snapshot.index() == index)
                && runs.stream().skip(1).allMatch(run -> run.first() <= index + 1)
                && snapshots.stream()
                        .filter(later -> later.index() > index && later.index() <= commit)
                        .allMatch(later -> !runs.isEmpty() && runs.getLast().contains(later.index()));
    }

    public Optional<WalMetadata> metadata() {
        return metadata;
    }

    public List<Damage> damages() {
        return List.copyOf(damages);
    }

    /** Returns the raft snapshots, oldest first. */
    public List<Snapshot> snapshots() {
        return List.copyOf(snapshots);
    }

    /** Returns whether the last record was not written whole. etcd had not acknowledged it, and drops it. */
    public boolean isTorn() {
        return torn;
    }

    /** Returns whether damage follows the last entry, so that later ones may be lost. */
    public boolean isEndDamaged() {
        return endDamaged;
    }

    /** Returns the stored commit index, which lags behind what was acknowledged. */
    public long commit() {
        return commit;
    }

    /** Returns the index of the first entry, or 0. */
    public long first() {
        return runs.isEmpty() ? 0 : runs.getFirst().first();
    }

    /** Returns the index of the last entry, or of a later snapshot that the member received; 0 for neither. */
    public long last() {
        return Math.max(
                runs.isEmpty() ? 0 : runs.getLast().last(),
                snapshots.isEmpty() ? 0 : snapshots.getLast().index());
    }

    /** Returns the last entry that a restore has written, or 0. Nothing else takes a raft snapshot before the first election. */
    long restoredIndex() {
        return snapshots.stream()
                .filter(each -> each.term() == RestoredWal.TERM)
                .mapToLong(Snapshot::index)
                .max()
                .orElse(0);
    }

    @Override
    public void close() throws IOException {
        for (WalFile file : files) {
            file.close();
        }
    }
}
