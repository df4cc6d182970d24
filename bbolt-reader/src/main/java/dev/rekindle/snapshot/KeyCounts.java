package dev.rekindle.snapshot;

/**
 * The number of live keys, counted in two ways. The counts differ by one after a revision bump, which leaves a row with
 * an empty key that etcd counts but no read returns.
 *
 * @param readable keys that a client can read
 * @param status the {@code totalKey} of {@code etcdutl snapshot status} 3.6 and later
 */
public record KeyCounts(long readable, long status) {}
