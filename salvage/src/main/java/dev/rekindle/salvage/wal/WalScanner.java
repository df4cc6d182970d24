package dev.rekindle.salvage.wal;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.rekindle.localize.wal.WalMetadata;
import dev.rekindle.localize.wal.WalRecordType;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads each record of a {@link Wal} once. After damage it searches for the next records whose checksums follow each other. */
final class WalScanner {
    private static final int SECTOR = 512;
    private static final int MIN_RECORD_BYTES = 24;

    /** A search ends after it has read false records of this many times a file's size. */
    private static final int MAX_SEARCH_FACTOR = 8;

    private final Wal wal;
    private @Nullable EntryRun run;
    private int crc;
    private boolean crcKnown;
    private long entries;
    private long searchBudget;

    /** Whether the current records were found by a search, and so may be the inside of a value. */
    private boolean searched;

    /** The last index before the first search, and the bytes since then. */
    private long anchor;

    private long bytesSinceAnchor;

    WalScanner(Wal wal) {
        this.wal = wal;
    }

    void run() throws IOException {
        for (int number = 0; number < wal.files.size(); number++) {
            WalFile file = wal.files.get(number);
            searchBudget = MAX_SEARCH_FACTOR * file.size();
            if (file.skipZeros(0) == file.size()) {
                damage(file, 0);
            }
            for (long at = 0; at < file.size(); ) {
                Optional<WalRecord> record = WalRecord.read(file, at);
                long next = record.isPresent() && accept(record.get(), number, at)
                        ? record.get().end()
                        : resume(file, at, record);
                bytesSinceAnchor += next - at;
                at = next;
            }
        }
    }

    private boolean accept(WalRecord record, int file, long offset) throws IOException {
        if (offset == 0 && record.type() == WalRecordType.CRC) {
            if (crcKnown && crc != record.crc()) {
                // The end of the file before is lost, or a whole file.
                damage(wal.files.get(file), 0);
            }
            searched &= run != null;
        } else if (offset == 0 || !record.follows(crc) || !interpret(record, file, offset)) {
            return false;
        }
        crc = record.crc();
        crcKnown = true;
        return true;
    }

    /** Returns false if the data does not fit the type, which no checksum covers. */
    private boolean interpret(WalRecord record, int file, long offset) throws IOException {
        try {
            if (record.type() == WalRecordType.ENTRY) {
                add(RaftEntry.parse(record.data()), file, offset);
                return true;
            }
            Fields fields = Fields.of(record.data());
            if (record.type() == WalRecordType.METADATA) {
                var found = new WalMetadata(fields.varint(1), fields.varint(2));
                wal.metadata = wal.metadata.or(() -> Optional.of(found).filter(_ -> !searched));
                return wal.metadata.equals(Optional.of(found));
            }
            // An entry's first field is its type, 0 or 1, and its fourth is its data.
            long index = fields.varint(record.type() == WalRecordType.STATE ? 3 : 1);
            if (fields.has(4) || index < 0 || index > RaftEntry.MAX_INDEX) {
                return false;
            }
            if (searched && run == null) {
                return true;
            }
            if (record.type() == WalRecordType.STATE) {
                commit(index);
            } else {
                add(new Wal.Snapshot(index, fields.varint(2), fields.message(3).varints(1)));
            }
            return true;
        } catch (InvalidProtocolBufferException _) {
            return false;
        }
    }

    private void add(RaftEntry entry, int file, long offset) throws IOException {
        long index = entry.index();
        if (++entries > Wal.MAX_ENTRIES) {
            throw new IOException("the WAL has more than " + Wal.MAX_ENTRIES
                    + " entries; copy only its newest files to another directory, and pass that as --wal-dir");
        }
        if (run != null && index < run.first()) {
            wal.runs.remove(run);
            run = null;
        }
        if (run == null || index > run.last() + 1) {
            if (searched && run == null && !isPlausible(index)) {
                return;
            }
            run = new EntryRun(wal.files, index, searched);
            wal.runs.add(run);
        }
        run.add(entry, file, offset);
        wal.endDamaged = false;
        if (!searched) {
            anchor = index;
            bytesSinceAnchor = 0;
        }
    }

    /** The damaged record may have been the next entry, so nothing that a search finds may take its place. */
    private boolean isPlausible(long index) {
        return index != lastIndex() + 1
                && (anchor == 0 || (index > anchor + 1 && index <= anchor + 1 + bytesSinceAnchor / MIN_RECORD_BYTES));
    }

    private void commit(long index) {
        wal.commit = Math.max(wal.commit, index);
        if (run != null) {
            run.commit(index);
        }
    }

    private void add(Wal.Snapshot snapshot) {
        wal.snapshots.add(snapshot);
        long index = snapshot.index();
        if (run != null && index >= run.first() && (index > run.last() || run.term(index) != snapshot.term())) {
            // The leader sent it, and it replaces this member's log.
            run = null;
        }
    }

    /** Returns the offset at which verified records go on, or the file's size. */
    private long resume(WalFile file, long offset, Optional<WalRecord> damaged) throws IOException {
        if (file.skipZeros(offset) == file.size()) {
            return file.size();
        }
        if (file == wal.files.getLast() && isTorn(file, offset)) {
            wal.torn = true;
            return file.size();
        }
        damage(file, offset);
        if (damaged.isPresent() && isFollowed(file, damaged.get())) {
            return damaged.get().end();
        }
        searched = true;
        long at = damaged.map(WalRecord::end).orElse(offset + Long.BYTES);
        while (at < file.size() && searchBudget > 0) {
            // This record is not verified and is left out. Its checksum verifies the next.
            Optional<WalRecord> first = WalRecord.read(file, at);
            if (first.isPresent() && isFollowed(file, first.get())) {
                return first.get().end();
            }
            searchBudget -= first.isPresent() ? first.get().data().size() : 0;
            long next = file.skipZeros(at + Long.BYTES);
            at = next == file.size() ? next : next - next % Long.BYTES;
        }
        return file.size();
    }

    private boolean isFollowed(WalFile file, WalRecord record) throws IOException {
        crc = record.crc();
        return WalRecord.read(file, record.end())
                .filter(next -> next.follows(crc))
                .isPresent();
    }

    /** A write that did not finish leaves a record that is cut off or has a sector of zeros, and nothing after it. */
    private static boolean isTorn(WalFile file, long offset) throws IOException {
        long end = WalRecord.declaredEnd(file, offset);
        if (end < 0) {
            return offset + Long.BYTES > file.size();
        }
        if (file.skipZeros(end) < file.size()) {
            return false;
        }
        // A damaged length may span later records, so the data must have a matching length of its own.
        if (end > file.size() || WalRecord.read(file, offset).isEmpty()) {
            return file.skipZeros(offset + Long.BYTES + MIN_RECORD_BYTES) == file.size()
                    || isLengthConfirmed(file, offset);
        }
        for (long at = offset + Long.BYTES; at < end; at += SECTOR - at % SECTOR) {
            if (file.skipZeros(at) >= Math.min(end, at + SECTOR - at % SECTOR)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isLengthConfirmed(WalFile file, long offset) throws IOException {
        CodedInputStream head = file.read(offset + Long.BYTES, MIN_RECORD_BYTES).newCodedInput();
        try {
            // The tags and values of type and checksum, and the tag of the data.
            for (int i = 0; i < 5; i++) {
                long _ = head.readInt64();
            }
            return head.readInt64() + head.getTotalBytesRead() == (int) file.readLong(offset);
        } catch (InvalidProtocolBufferException _) {
            return false;
        }
    }

    private void damage(WalFile file, long offset) throws IOException {
        if (wal.damages.size() == Wal.MAX_DAMAGES) {
            throw new IOException("the WAL is damaged in more than " + Wal.MAX_DAMAGES + " places; restore a backup");
        }
        wal.damages.add(new Wal.Damage(file.name(), offset, lastIndex()));
        wal.endDamaged = true;
        run = null;
        crcKnown = false;
    }

    private long lastIndex() {
        return wal.runs.isEmpty() ? 0 : wal.runs.getLast().last();
    }
}
