package dev.rekindle.bench;

/** A quantity that a run records. Stored results use the constants' names. */
enum Metric {
    SECONDS,
    /** User and system time, including child processes. */
    CPU_SECONDS,
    /** The part of the CPU time that is spent in the kernel. */
    KERNEL_SECONDS,
    /** The largest resident set, including mapped file pages. */
    PEAK_MIB,
    /** The largest sampled resident set without mapped file pages. */
    ANONYMOUS_MIB,
    /** The share of the restored database that is in the page cache afterwards. */
    CACHED_PERCENT,
    /** The longest time that a put to etcd took meanwhile. */
    LONGEST_PUT_MILLIS,
    /** The 99th percentile of the puts. */
    P99_PUT_MILLIS,
    PUTS_PER_SECOND,
    /** How long before a crash the first lost write was acknowledged. */
    LOST_SECONDS,
    CHANGES,
    SNAPSHOT_GB
}
