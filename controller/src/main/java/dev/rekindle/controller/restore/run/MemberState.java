package dev.rekindle.controller.restore.run;

/** The values of {@code status.members[].state}. */
enum MemberState {
    /** No injected pod exists. */
    AWAITED("Awaited"),
    /** The pod exists, but the init container has not started. */
    INJECTED("Injected"),
    /** The init container is running or will be retried. */
    RESTORING("Restoring"),
    /** The init container succeeded and etcd is starting. */
    BOOTING("Booting"),
    /** The running member passed verification. */
    PROVED("Proved"),
    /** The old data is back in place. */
    ROLLED_BACK("RolledBack"),
    /** The restore or rollback of this member failed permanently. */
    FAILED("Failed");

    private final String text;

    MemberState(String text) {
        this.text = text;
    }

    @Override
    public String toString() {
        return text;
    }
}
