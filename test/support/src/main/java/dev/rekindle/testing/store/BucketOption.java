package dev.rekindle.testing.store;

public enum BucketOption {
    /** Overwrites and deletes keep the previous version. */
    VERSIONING,
    /** Versions can be locked against deletion. Implies versioning. */
    OBJECT_LOCK,
    /** Object lock with a default retention of one day. */
    LOCKED_FOR_A_DAY
}
