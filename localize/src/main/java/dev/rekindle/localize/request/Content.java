package dev.rekindle.localize.request;

import dev.rekindle.localize.materialize.PasswordReset;
import dev.rekindle.localize.source.SnapshotSource;
import java.util.Optional;
import java.util.OptionalLong;

/** What a member contains after the restore. */
public sealed interface Content {
    /**
     * The keyspace of a snapshot, in a new cluster.
     *
     * @param member this member's identity in the new cluster
     * @param bumpRevision if present, is added to the revision, and all earlier revisions are marked as compacted so
     *     that watchers notice
     * @param password a new password for one etcd user; must be the same for every member of the cluster
     */
    record FromSnapshot(
            SnapshotSource source,
            MemberPlan member,
            Acceptance acceptance,
            OptionalLong bumpRevision,
            Optional<PasswordReset> password)
            implements Content {
        /** Rejects a bump that is not positive. */
        public FromSnapshot {
            if (bumpRevision.isPresent() && bumpRevision.getAsLong() <= 0) {
                throw new IllegalArgumentException("bump-revision " + bumpRevision.getAsLong() + ": must be positive");
            }
        }

        /** All users keep their passwords. */
        public FromSnapshot(
                SnapshotSource source, MemberPlan member, Acceptance acceptance, OptionalLong bumpRevision) {
            this(source, member, acceptance, bumpRevision, Optional.empty());
        }
    }

    /** No data: old data is archived, and the member starts empty and syncs from its peers. */
    record Nothing() implements Content {}
}
