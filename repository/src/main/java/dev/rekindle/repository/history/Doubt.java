package dev.rekindle.repository.history;

/** Why a state may not be the one that a user means. {@code other} is the one that they may mean instead. */
public record Doubt(Kind kind, Observation subject, Observation other) {
    /** What was observed. */
    public enum Kind {
        /** Another cluster was seen during this one's life. */
        TWO_ETCDS,
        /** The revision is below an earlier one, or etcd has started anew under a known cluster ID. */
        WENT_BACK,
        /** The revision went back, and has caught up since. */
        CAUGHT_UP,
        /** The cluster ID changed, as with a restore that left no record. */
        NEW_CLUSTER
    }

    /** Returns whether the user has to choose. Otherwise a warning is enough. */
    public boolean needsChoice() {
        return kind == Kind.TWO_ETCDS || kind == Kind.WENT_BACK;
    }

    /** Describes both states for users. */
    public String explanation() {
        String clusters = subject.name() + " is from cluster " + subject.clusterId() + " and " + other.name()
                + " is from cluster " + other.clusterId();
        return switch (kind) {
            case TWO_ETCDS ->
                "backups of two etcd clusters alternate: " + clusters
                        + (subject.wentBackFrom(other)
                                ? ", so they share a directory, or etcd restarted empty at revision "
                                        + subject.firstRevision() + " after " + other.lastRevision()
                                : "");
            case WENT_BACK, CAUGHT_UP ->
                subject.name() + " is at revision " + subject.firstRevision() + ", but " + other.name()
                        + ", which is older, is at " + other.lastRevision()
                        + ": in between, etcd restarted empty or was restored to an earlier state, or a clock was wrong";
            case NEW_CLUSTER -> clusters + ", and no record tells whether etcd was restored or is another one";
        };
    }
}
