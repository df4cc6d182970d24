package dev.rekindle.engine.crash;

/** The result of starting a real etcd on a data directory. */
enum BootResult {
    /** Not tried: there is nothing to boot from, or it is the old data. */
    NOT_TRIED,
    /** Starts, has every key, its HashKV equals the source's, and it grants a lease. */
    VERIFIED,
    /** Starts and responds, but writes never complete. */
    CANNOT_WRITE,
    /** Starts and writes, but its keys are not those of the snapshot. */
    OTHER_DATA,
    /** Exits with a panic or an error. */
    EXITS,
    /** Runs, and never serves a request. */
    HANGS
}
