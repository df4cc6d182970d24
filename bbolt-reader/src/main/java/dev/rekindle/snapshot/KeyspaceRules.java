package dev.rekindle.snapshot;

import java.util.Optional;

/** Decides whether a valid snapshot is worth restoring. Backups warn by the rule by which restores refuse. */
public final class KeyspaceRules {
    private KeyspaceRules() {}

    /** Returns whether no key was ever written to a store that boots at this revision. */
    public static boolean isNeverWritten(long bootRevision) {
        return bootRevision <= 1;
    }

    /** Returns why a restore will refuse a snapshot that boots at this revision, if it will. */
    public static Optional<String> warning(long bootRevision) {
        return isNeverWritten(bootRevision)
                ? Optional.of("the snapshot has no keys, so a restore refuses it by default; check that this is the"
                        + " right etcd, and that its clients do not use the v2 API, whose keys are in no snapshot")
                : Optional.empty();
    }
}
