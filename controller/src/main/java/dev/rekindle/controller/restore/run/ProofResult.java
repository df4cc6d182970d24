package dev.rekindle.controller.restore.run;

import dev.rekindle.api.Reason;

/** The result of verifying one member. */
sealed interface ProofResult {

    /** The member belongs to the restored cluster, accepts writes and has the snapshot's data. */
    record Proved(long memberId, long clusterId, long revision, Hash hash) implements ProofResult {}

    /** The member is unreachable or has no leader yet. */
    record NotYet(Reason reason, String message) implements ProofResult {}

    /** The member does not match the restored data. */
    record Broken(Reason reason, String message) implements ProofResult {}

    /** A HashKV result. Two are comparable only if both revisions are equal. */
    record Hash(long value, long revision, long compactRevision) {
        String hex() {
            return "%08x".formatted(value);
        }

        boolean comparesTo(Hash other) {
            return revision == other.revision && compactRevision == other.compactRevision;
        }
    }
}
