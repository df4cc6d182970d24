package dev.rekindle.engine.generations;

import java.util.OptionalLong;

/** A way to restore an etcd. */
enum RestoreMethod {
    NEW("new directory", "–"),
    NEW_RAISED("new directory", "Rekindle"),
    NEW_BY_ETCDUTL("new directory", "etcdutl"),
    IN_PLACE("in place", "–"),
    IN_PLACE_RAISED("in place", "Rekindle"),
    /** The old data is rolled back into place, including writes after the backup. */
    ROLLED_BACK("in place, rolled back", "–");

    /** The revision bump that etcd's documentation recommends. */
    static final long BUMP = 1_000_000_000;

    private final String way;
    private final String raisedBy;

    RestoreMethod(String way, String raisedBy) {
        this.way = way;
        this.raisedBy = raisedBy;
    }

    /** Returns whether the old data is archived on the volume. */
    boolean isInPlace() {
        return this == IN_PLACE || this == IN_PLACE_RAISED || this == ROLLED_BACK;
    }

    OptionalLong bump() {
        return this == NEW_RAISED || this == NEW_BY_ETCDUTL || this == IN_PLACE_RAISED
                ? OptionalLong.of(BUMP)
                : OptionalLong.empty();
    }

    /** Returns two table cells: the target, and the tool that bumps the revision. */
    String cells() {
        return way + " | " + raisedBy;
    }
}
