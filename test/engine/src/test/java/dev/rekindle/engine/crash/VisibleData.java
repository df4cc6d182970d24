package dev.rekindle.engine.crash;

/** What an etcd that is started now would find at the final path. */
enum VisibleData {
    /** No member directory: etcd would start as if nothing had been restored. */
    NOTHING,
    /** The data that was there before, untouched. */
    OLD,
    /** The restored data, equal in every byte to that of a run without a fault. */
    NEW,
    /** Any other state. This must never occur. */
    PARTIAL
}
