package dev.rekindle.repository.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The newest backup has a lower revision than an older one, so etcd was restored to an earlier state or restarted on an
 * empty disk. The cluster ID does not show this: with fixed members, as in a static pod, an empty etcd keeps its ID and
 * a restored one gets a new ID.
 *
 * @param newest the backup that a restore of the latest would use
 * @param before the last backup with a higher revision
 */
public record RevisionRegression(BackupSummary newest, BackupSummary before) {

    /** Returns the regression of the newest backup, if any. */
    public static Optional<RevisionRegression> find(List<BackupSummary> newestFirst) {
        return lastBefore(newestFirst).stream()
                .findFirst()
                .map(before -> new RevisionRegression(newestFirst.getFirst(), before));
    }

    /**
     * Returns the last backup before each regression, newest first, unless a later backup has reached its revision. The
     * highest revision alone is not enough: restores bump revisions, so a long-deleted etcd may have a higher one than
     * the last good state.
     */
    public static List<BackupSummary> lastBefore(List<BackupSummary> newestFirst) {
        var last = new ArrayList<BackupSummary>();
        if (newestFirst.isEmpty()) {
            return last;
        }
        BackupSummary later = newestFirst.getFirst();
        for (BackupSummary one : newestFirst) {
            if (one.revision() > later.revision() && one.complete().isBefore(later.started())) {
                last.add(one);
                later = one;
            }
        }
        return last;
    }

    /** Describes both backups for users. */
    public String explanation() {
        return newest.name() + " is at revision " + newest.revision() + ", but " + before.name()
                + ", which is older, is at " + before.revision()
                + ": in between, etcd restarted empty or was restored to an earlier state, or a clock was wrong";
    }
}
