package dev.rekindle.backup;

import dev.rekindle.backup.member.CrossMemberResult;
import dev.rekindle.backup.member.MemberChoice.Candidate;
import dev.rekindle.backup.member.MemberChoice.Rejection;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.snapshot.SnapshotReport;
import java.util.List;

/** A progress event of a backup. The events are declared in the order in which they occur. */
public sealed interface BackupEvent {

    /** The source member is selected. */
    record Chosen(Candidate source, List<Rejection> rejected) implements BackupEvent {
        public Chosen {
            rejected = List.copyOf(rejected);
        }
    }

    /** Download progress, including the bytes spooled to disk. Sent for each chunk. */
    record Received(long bytes, long total, long spooled) implements BackupEvent {}

    /** The snapshot passed its integrity checks. */
    record Proved(SnapshotReport report) implements BackupEvent {}

    /** Progress of another member's snapshot, which is read for the comparison. */
    record Comparing(long bytes, long total) implements BackupEvent {}

    /** The snapshot was compared with the members. */
    record Compared(CrossMemberResult result) implements BackupEvent {}

    /** An attempt failed and another member is tried. */
    record Retrying(Candidate source, String reason) implements BackupEvent {}

    /** Upload progress while the backup waits for a slow store. Sent a few times per second. */
    record Sent(long bytes, long total) implements BackupEvent {}

    /** The object is published and verified in the store. */
    record Published(StoredObject object) implements BackupEvent {}
}
