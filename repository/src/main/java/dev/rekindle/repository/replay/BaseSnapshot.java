package dev.rekindle.repository.replay;

import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.bbolt.Bucket;
import dev.rekindle.bbolt.Cursor;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.log.LoggedRevision;
import dev.rekindle.snapshot.Alarm;
import dev.rekindle.snapshot.Revision;
import dev.rekindle.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The full snapshot that changes are applied to.
 *
 * @param compaction the last one, finished or not; 0 for none
 */
record BaseSnapshot(BboltFile file, Bucket rows, long revision, long compaction, List<Alarm> alarms) {
    static BaseSnapshot of(SnapshotFile snapshot) throws IOException {
        return new BaseSnapshot(
                snapshot.bbolt(),
                snapshot.bbolt()
                        .root()
                        .bucket("key".getBytes(StandardCharsets.US_ASCII))
                        .orElseThrow(() -> new LogException(
                                LogException.Reason.DAMAGED, "the full backup has no bucket key; restore another one")),
                snapshot.revision(),
                Math.max(
                        snapshot.compactRevision().orElse(0),
                        snapshot.scheduledCompactRevision().orElse(0)),
                snapshot.alarms());
    }

    /** Returns whether the snapshot has exactly these changes, as far as it has not compacted them. */
    boolean agreesWith(LoggedRevision logged) throws IOException {
        boolean whole = logged.number() > compaction;
        Cursor cursor = rows.cursor();
        int found = 0;
        for (boolean more = cursor.seek(new Revision(logged.number(), 0).encode());
                more && Revision.decode(cursor.key()).main() == logged.number();
                more = cursor.next()) {
            long position = Revision.decode(cursor.key()).sub();
            if (position >= logged.changes().size()
                    || !StoredRow.at(cursor).matches(StoredRow.of(logged, (int) position))) {
                return false;
            }
            found++;
        }
        return !whole || found == logged.changes().size();
    }
}
