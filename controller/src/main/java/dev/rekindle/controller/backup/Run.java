package dev.rekindle.controller.backup;

/** Work on one backup that waits for a slot. Any thread may call {@link #cancel}. */
interface Run {

    enum Cancel {
        /** The resource is being deleted, or is gone. */
        DELETED,
        /** {@code spec.timeout} has passed. */
        DEADLINE,
        /** This process is shutting down. */
        SHUTDOWN,
        /** This process stalled for so long that another controller took over. */
        TAKEN_OVER
    }

    /** What the task learned about its store. It affects the order of the queue. */
    enum Store {
        /** The store did not respond, or returned server errors. */
        AWAY,
        THERE,
        /** The store was not contacted, or something else failed. */
        UNKNOWN
    }

    BackupId id();

    /** Does the work if the live object still calls for it. */
    Store run();

    /** Requests cancellation. The first reason wins. */
    void cancel(Cancel why);
}
