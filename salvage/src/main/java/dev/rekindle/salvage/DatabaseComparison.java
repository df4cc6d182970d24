package dev.rekindle.salvage;

import dev.rekindle.bbolt.Cursor;
import dev.rekindle.repository.log.LoggedRevision;
import dev.rekindle.salvage.apply.Buckets;
import dev.rekindle.salvage.base.Base;
import dev.rekindle.snapshot.KeyValue;
import dev.rekindle.snapshot.Revision;
import dev.rekindle.snapshot.SnapshotFile;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.Optional;

/**
 * Compares a member's db with the rows of a base and a roll-forward, as far as both have them. One row that differs is damage in
 * the db, which has no checksums. If the last one differs, the two may have parted for good.
 */
final class DatabaseComparison {
    private final Base database;
    private final Cursor cursor;
    private final long compaction;
    private boolean more;
    private long differing;
    private long firstDiffering;
    private boolean parted;

    /** Whether the db has a row of another history, and does not only lack some. */
    private boolean conflicts;

    /** Compares the rows of the base. */
    DatabaseComparison(Base database, Base base) throws IOException {
        this.database = database;
        this.cursor = Buckets.rows(database.file()).cursor();
        this.compaction = Math.max(compaction(database.file()), compaction(base.file()));
        this.more = cursor.first();
        for (Cursor rows = Buckets.rows(base.file()).cursor(); rows.next(); ) {
            compare(Revision.decode(rows.key()), rows.value());
        }
    }

    private static long compaction(SnapshotFile file) {
        return Math.max(
                file.compactRevision().orElse(0),
                file.scheduledCompactRevision().orElse(0));
    }

    /** Takes what the entry at an index has changed. */
    void accept(long index, Optional<LoggedRevision> changes) throws IOException {
        if (index <= database.index() && changes.isPresent()) {
            LoggedRevision revision = changes.get();
            for (int i = 0; i < revision.changes().size(); i++) {
                compare(
                        new Revision(revision.number(), i),
                        MemorySegment.ofBuffer(revision.changes().get(i).row().asReadOnlyByteBuffer()));
            }
            if (revision.number() > database.file().revision()) {
                differs(revision.number(), true);
            }
        }
        if (index == database.index()) {
            skipTo(new Revision(Long.MAX_VALUE, 0));
        }
    }

    private void compare(Revision revision, MemorySegment row) throws IOException {
        skipTo(revision);
        if (more && Revision.decode(cursor.key()).equals(revision)) {
            parted = false;
            if (cursor.value().mismatch(row) >= 0) {
                KeyValue stored = KeyValue.parse(cursor.value());
                KeyValue expected = KeyValue.parse(row);
                differs(
                        revision.main(),
                        stored.key().mismatch(expected.key()) >= 0 || stored.version() != expected.version());
                conflicts |= parted;
            }
            more = cursor.next();
        } else if (revision.main() > compaction
                && revision.main() <= database.file().revision()) {
            differs(revision.main(), true);
        }
    }

    /** Passes the rows that only the db has. */
    private void skipTo(Revision revision) throws IOException {
        for (; more && Revision.decode(cursor.key()).compareTo(revision) < 0; more = cursor.next()) {
            if (Revision.decode(cursor.key()).main() > compaction) {
                differs(Revision.decode(cursor.key()).main(), true);
                conflicts = true;
            }
        }
    }

    private void differs(long revision, boolean inMoreThanValue) {
        firstDiffering = differing++ == 0 ? revision : firstDiffering;
        parted = inMoreThanValue;
    }

    Optional<String> difference() {
        return Optional.of(database.name() + " differs from what the WAL gives in " + differing
                        + (differing == 1 ? " row" : " rows") + ", from revision " + firstDiffering + " on")
                .filter(_ -> differing > 0);
    }

    Optional<Outcome.Doubt> doubt() {
        return Optional.of(new Outcome.Doubt(
                        conflicts ? Outcome.Doubt.Kind.CONTRADICTED : Outcome.Doubt.Kind.NOT_STORED,
                        firstDiffering - 1,
                        "the last rows of " + database.name() + " are not those that the WAL gives"))
                .filter(_ -> parted);
    }
}
