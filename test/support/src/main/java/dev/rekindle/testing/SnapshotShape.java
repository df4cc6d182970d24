package dev.rekindle.testing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * The kinds of snapshot that readers and restores are tested with. {@link #of} generates each once per machine with a
 * real etcd.
 */
public enum SnapshotShape {
    /** No key was ever written: no row, revision 1 on boot. */
    EMPTY,
    /** A single put. */
    ONE_KEY,
    /** 100,000 keys, written 100 to a transaction. */
    MANY_KEYS,
    /**
     * A seeded workload with deletes, transactions, leases and several compactions. Rows exist on both sides of the
     * last.
     */
    DELETES_AND_COMPACTIONS,
    /** The same workload without compactions. */
    NEVER_COMPACTED,
    /** 10,000 leases, so that their bucket is a tree; every tenth with a key. */
    MANY_LEASES,
    /** Auth on, with users and roles; root's password is {@link #ROOT_PASSWORD}. */
    AUTH,
    /** NOSPACE is raised. */
    ALARM,
    /** Seven members of nine peer URLs each: their bucket is no longer inline. */
    SEVEN_MEMBERS,
    /** Values of 1 MiB: pages with an overflow of hundreds. */
    LARGE_VALUES,
    /** Taken while a compaction was under way: scheduled, not finished. */
    UNFINISHED_COMPACTION,
    /** The db file of a stopped member: it has no trailer and is longer than its pages. */
    BARE_DB,
    /** From an etcd that etcdutl restored with a revision bump and that was written to afterwards. */
    RESTORED;

    /** Root's password in {@link #AUTH}. */
    public static final String ROOT_PASSWORD = "rekindle-test";

    /** Returns the cached snapshot, or generates it in up to about ten seconds. Never modify the file. */
    public PreparedSnapshot of(EtcdVersion version) {
        return SnapshotCache.get(version, this);
    }

    /** Returns every shape for every version. Missing ones are generated in parallel. */
    public static List<PreparedSnapshot> ofEveryVersion() {
        return ofVersions(List.of(EtcdVersion.values()));
    }

    /** Returns every shape of the newest version and of a {@link Sample} of the others. */
    public static List<PreparedSnapshot> ofSampledVersions() {
        var older = new ArrayList<>(List.of(EtcdVersion.values()));
        EtcdVersion newest = older.removeLast();
        return ofVersions(Stream.concat(Sample.oneIn(older.size()).of(older).stream(), Stream.of(newest))
                .toList());
    }

    private static List<PreparedSnapshot> ofVersions(List<EtcdVersion> wanted) {
        // Not the common pool: Process.onExit needs one of its threads, and all of them may be waiting for a snapshot.
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<CompletableFuture<List<PreparedSnapshot>>> versions = wanted.stream()
                    .map(version -> CompletableFuture.supplyAsync(
                            () -> Arrays.stream(values())
                                    .map(shape -> shape.of(version))
                                    .toList(),
                            threads))
                    .toList();
            return versions.stream().flatMap(shapes -> shapes.join().stream()).toList();
        }
    }

    /** Returns whether the file ends with etcd's SHA-256. */
    public boolean hasTrailer() {
        return this != BARE_DB;
    }

    /**
     * Whether the keyspace holds a row with an empty key, as raising the revision leaves one. From 3.6 on, {@code etcdutl snapshot status} counts it as a
     * key. No read returns it.
     */
    public boolean hasEmptyKey() {
        return this == RESTORED;
    }
}
