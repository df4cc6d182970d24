package dev.rekindle.snapshot;

/**
 * etcd's hash of its key-value history, as the {@code HashKV} call and {@code etcdutl hashkv} compute it. Members with
 * the same data have the same hash.
 *
 * @param hash CRC-32C, unsigned 32 bit
 * @param revision rows up to this main revision are hashed
 * @param compactRevision the compaction that the hash reflects; −1 if there never was one. Hashes are comparable only
 *     at equal values.
 */
public record HashKv(long hash, long revision, long compactRevision) {}
