package dev.rekindle.controller.discovery;

import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.controller.discovery.DiscoveryScan.SkipMessages;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.StoreProbe;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps each etcd's newest snapshots from a listing, by the timestamps in their names, in bounded memory. If the total
 * exceeds the limit, each etcd gets an equal share. Objects that are not at {@code <namespace>/<cluster>/<name>} are
 * only counted.
 */
final class NewestSnapshots {
    private static final Comparator<Kept> OLDEST_FIRST =
            Comparator.comparing(Kept::time).thenComparing(Kept::key);

    /** A shared store may have any number of second-level directories. */
    private static final int MAX_ETCDS_PER_NAMESPACE = 1000;

    /** The limit of EtcdBackups per scan. Each takes a few kilobytes in the cluster's etcd. */
    private static final int MAX_TOTAL = 5000;

    /** Tolerated between the store and the writer that named the object. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofDays(1);

    private final int limit;
    private final int maxTotal;
    private final Predicate<String> eligible;
    private final SkipMessages notes;
    private final Map<String, PriorityQueue<Kept>> directories = new TreeMap<>();
    private final Map<String, Integer> directoriesOf = new HashMap<>();
    private int share;
    private int kept;
    private long listed;
    private long foreign;
    private long elsewhere;
    private long overLimit;

    private record Kept(Instant time, ObjectKey key) {}

    /**
     * Keeps {@code limit} snapshots per etcd.
     *
     * @param eligible tests whether backups may be created in a namespace
     * @param notes receives what is skipped
     */
    NewestSnapshots(int limit, Predicate<String> eligible, SkipMessages notes) {
        this(limit, MAX_TOTAL, eligible, notes);
    }

    NewestSnapshots(int limit, int maxTotal, Predicate<String> eligible, SkipMessages notes) {
        this.limit = limit;
        this.share = limit;
        this.maxTotal = maxTotal;
        this.eligible = eligible;
        this.notes = notes;
    }

    void add(StoredObject object) {
        ObjectKey key = object.key();
        if (BackupKeys.isManifest(key)
                || BackupKeys.isSignature(key)
                || BackupKeys.isOfADrill(key)
                || BackupKeys.isReport(key)
                || BackupKeys.markedBy(key).isPresent()
                || BackupKeys.isBeforeRestore(key)
                || key.value().startsWith(ControlPlaneNames.COPY_PREFIX)
                || StoreProbe.isOfAProbe(key)) {
            return;
        }
        String[] parts = key.value().split("/", -1);
        if (!BackupKeys.isSnapshot(key) || parts.length != 3) {
            foreign(key.value(), "the key does not match <namespace>/<cluster>/<name>.db");
            return;
        }
        listed++;
        if (eligible.test(parts[0])) {
            keep(parts[0], parts[0] + "/" + parts[1], new Kept(time(object), key));
        } else {
            elsewhere++;
        }
    }

    /** Counts an object whose name is not that of a backup. */
    void foreign(String name, String why) {
        foreign++;
        notes.add(name, why);
    }

    /** Returns the time in the name, unless that is long after the object was stored. */
    private static Instant time(StoredObject object) {
        return BackupKeys.stamp(object.key())
                .filter(stamp -> !stamp.isAfter(object.lastModified().plus(MAX_CLOCK_SKEW)))
                .orElse(object.lastModified());
    }

    private void keep(String namespace, String directory, Kept snapshot) {
        if (!directories.containsKey(directory)) {
            if (directories.size() >= maxTotal || directoriesOf.getOrDefault(namespace, 0) >= MAX_ETCDS_PER_NAMESPACE) {
                overLimit++;
                notes.add(
                        directory + "/",
                        "skipped: there are backups of more than " + MAX_ETCDS_PER_NAMESPACE
                                + " etcds in this namespace, or of more than " + maxTotal + " in total");
                return;
            }
            directoriesOf.merge(namespace, 1, Integer::sum);
            directories.put(directory, new PriorityQueue<>(OLDEST_FIRST));
        }
        PriorityQueue<Kept> snapshots = directories.get(directory);
        snapshots.add(snapshot);
        kept++;
        shorten(snapshots);
        while (kept > maxTotal) {
            share--;
            directories.values().forEach(this::shorten);
        }
    }

    private void shorten(PriorityQueue<Kept> directory) {
        while (directory.size() > share) {
            directory.remove();
            kept--;
        }
    }

    /** Describes the total limits that applied, if any. */
    String describeLimits() {
        return (share == limit
                        ? ""
                        : "at most " + share + " each, since a scan is limited to " + maxTotal + " in total, ")
                + (overLimit == 0 ? "" : overLimit + " skipped because there are too many etcds, ");
    }

    /** Returns the kept keys, each etcd's newest first. */
    Stream<ObjectKey> keys() {
        return directories.values().stream()
                .flatMap(snapshots ->
                        snapshots.stream().sorted(OLDEST_FIRST.reversed()).map(Kept::key));
    }

    /** Counts the objects whose keys match the backup layout. */
    long listed() {
        return listed;
    }

    /** Counts the objects whose keys do not. */
    long foreign() {
        return foreign;
    }

    /** Counts the snapshots of ineligible namespaces. */
    long elsewhere() {
        return elsewhere;
    }
}
