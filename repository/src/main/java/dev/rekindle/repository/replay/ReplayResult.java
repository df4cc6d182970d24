package dev.rekindle.repository.replay;

import dev.rekindle.snapshot.Alarm;
import dev.rekindle.snapshot.SnapshotReport;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Describes a snapshot that was built from a base and later changes.
 *
 * @param highestRevision the highest that clients may have seen; a revision bump must exceed it
 * @param changes the writes and deletions that were applied
 * @param verifiedRevision etcd's HashKV confirms the keys as of this revision; 0 if there was no hash to compare
 * @param estimatedLeases leases whose time to live was not recorded
 * @param report of the new file; it has a HashKV
 * @param clearedAlarms those of the base, which the new file does not have
 */
public record ReplayResult(
        long baseRevision,
        long revision,
        long highestRevision,
        long changes,
        long verifiedRevision,
        long estimatedLeases,
        SnapshotReport report,
        List<Alarm> clearedAlarms) {
    /** Describes a snapshot that was copied as it is. */
    public static ReplayResult unchanged(long revision, long highestRevision, SnapshotReport report) {
        return new ReplayResult(revision, revision, highestRevision, 0, 0, 0, report, List.of());
    }

    /** Tells users what is confirmed, and what a log cannot bring back. */
    public List<String> notes() {
        var notes = new ArrayList<String>();
        long confirmed = Math.max(verifiedRevision, baseRevision);
        if (verifiedRevision > 0) {
            notes.add("etcd's own HashKV confirms the keys up to revision " + verifiedRevision);
        }
        if (confirmed < revision) {
            notes.add("no HashKV confirms the changes after revision " + confirmed
                    + "; their checksums, revisions and key versions were checked");
        }
        notes.add("users and roles are those of the full backup at revision " + baseRevision
                + ", and lease times start again");
        if (estimatedLeases > 0) {
            notes.add("the time to live of " + estimatedLeases + (estimatedLeases == 1 ? " lease" : " leases")
                    + " was not recorded, and is set to " + CompactedDatabase.DEFAULT_LEASE_SECONDS + " s");
        }
        if (!clearedAlarms.isEmpty()) {
            notes.add("cleared the alarms that were active when the full backup was taken: "
                    + clearedAlarms.stream()
                            .map(alarm -> alarm.type().toString())
                            .distinct()
                            .collect(Collectors.joining(", ")));
        }
        return notes;
    }
}
