package dev.rekindle.controller.discovery;

import dev.rekindle.backup.BackupKeys;
import dev.rekindle.controller.discovery.DiscoveryRun.Notes;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.StoreProbe;
import dev.rekindle.objectstore.StoredObject;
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
final class Newest {
    private static final Comparator<Kept> OLDEST_FIRST =
            Comparator.comparing(Kept::time).thenComparing(Kept::key);

    /** A shared store may have any number of second-level directories. */
    private static final int MOST_OF_A_NAMESPACE = 1000;

    /** The limit of EtcdBackups per scan. Each takes a few kilobytes in the cluster's etcd. */
    private static final int MOST_IN_ALL = 5000;

    /** Tolerated between the store and the writer that named the object. */
    private static final Duration CLOCKS = Duration.ofDays(1);

    private final int limit;
    private final int most;
    private final Predicate<String> admitted;
    private final Notes notes;
    private final Map<String, PriorityQueue<Kept>> directories = new TreeMap<>();
    private final Map<String, Integer> directoriesOf = new HashMap<>();
    private int share;
    private int kept;
    private long listed;
    private long foreign;
    private long elsewhere;
    private long beyond;

    private record Kept(Instant time, ObjectKey key) {}

    /**
     * Keeps {@code limit} snapshots per etcd.
     *
     * @param admitted tests whether backups may be created in a namespace
     * @param notes receives what is skipped
     */
    Newest(int limit, Predicate<String> admitted, Notes notes) {
        this(limit, MOST_IN_ALL, admitted, notes);
    }

    Newest(int limit, int most, Predicate<String> admitted, Notes notes) {
        this.limit = limit;
        this.share = limit;
        this.most = most;
        this.admitted = admitted;
        this.notes = notes;
    }

    void add(StoredObject object) {
        ObjectKey key = object.key();
        if (BackupKeys.isManifest(key)
                || BackupKeys.isSignature(key)
                || BackupKeys.isOfADrill(key)
                || StoreProbe.isOfAProbe(key)) {
            return;
        }
        String[] parts = key.value().split("/", -1);
        if (!BackupKeys.isSnapshot(key) || parts.length != 3) {
            foreign(key.value(), "the key does not match <namespace>/<cluster>/<name>.db");
            return;
        }
        listed++;
        if (admitted.test(parts[0])) {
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
                .filter(stamp -> !stamp.isAfter(object.lastModified().plus(CLOCKS)))
                .orElse(object.lastModified());
    }

    private void keep(String namespace, String directory, Kept snapshot) {
        if (!directories.containsKey(directory)) {
            if (directories.size() >= most || directoriesOf.getOrDefault(namespace, 0) >= MOST_OF_A_NAMESPACE) {
                beyond++;
                notes.add(
                        directory + "/",
                        "skipped: there are backups of more than " + MOST_OF_A_NAMESPACE
                                + " etcds in this namespace, or of more than " + most + " in total");
                return;
            }
            directoriesOf.merge(namespace, 1, Integer::sum);
            directories.put(directory, new PriorityQueue<>(OLDEST_FIRST));
        }
        PriorityQueue<Kept> there = directories.get(directory);
        there.add(snapshot);
        kept++;
        shorten(there);
        while (kept > most) {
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
    String bound() {
        return (share == limit ? "" : "at most " + share + " each, since a scan is limited to " + most + " in total, ")
                + (beyond == 0 ? "" : beyond + " skipped because there are too many etcds, ");
    }

    /** Returns the kept keys, each etcd's newest first. */
    Stream<ObjectKey> keys() {
        return directories.values().stream()
                .flatMap(there -> there.stream().sorted(OLDEST_FIRST.reversed()).map(Kept::key));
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
