package dev.rekindle.kubectl.view;

import dev.rekindle.kubectl.cluster.Cluster;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * An EtcdBackup in one row.
 *
 * @param verified whether it is complete and this cluster has checked its bytes; discovery reads only the manifest
 * @param time when it finished, or else when it was created
 * @param revision 0 until the snapshot is taken
 * @param keys the number of live keys
 * @param checks the layers of verification that passed
 */
public record BackupSummary(
        String namespace,
        String name,
        String etcd,
        String phase,
        boolean verified,
        Instant time,
        long revision,
        long size,
        String displaySize,
        String destination,
        String message,
        long keys,
        String etcdVersion,
        List<String> checks,
        List<Copy> copies) {

    /** The copy in another destination. */
    public record Copy(String destination, String phase) {}

    static final Comparator<BackupSummary> OLDEST_FIRST =
            Comparator.comparing(BackupSummary::time).thenComparing(BackupSummary::name);

    /** Lists the backups of a namespace, or of all, oldest first. */
    public static List<BackupSummary> list(Cluster cluster, Optional<String> namespace) {
        cluster.requireInstalled();
        var scope = new Scope(cluster, namespace);
        scope.requireExists();
        return scope.list(Cluster.API, "etcdbackups", "", BackupSummary::of).stream()
                .sorted(OLDEST_FIRST)
                .toList();
    }

    public static BackupSummary of(Resource backup) {
        String phase = backup.time("/metadata/deletionTimestamp").isPresent() ? "Deleting" : backup.phase();
        List<String> checks = backup.each("/status/verification")
                .filter(check -> check.text("/result").equals("Passed"))
                .map(check -> check.text("/layer").intern())
                .toList();
        boolean checked = !backup.has("/status/discovered") || checks.contains("Structure");
        return new BackupSummary(
                backup.namespace(),
                backup.name(),
                backup.etcd("/spec/source"),
                phase,
                phase.equals("Completed") && checked,
                backup.time("/status/completionTime").orElseGet(backup::created),
                backup.number("/status/snapshot/revision"),
                backup.number("/status/snapshot/size"),
                backup.text("/status/displaySize"),
                backup.text("/spec/destination/name"),
                backup.message(),
                backup.number("/status/snapshot/liveKeys"),
                backup.text("/status/source/etcdVersion"),
                checks,
                backup.each("/status/copies")
                        .map(copy -> new Copy(copy.text("/destination"), copy.text("/phase")))
                        .toList());
    }

    /** Compares only the name, as the store does. A discovered backup does not know the kind of its etcd. */
    public boolean belongsTo(String etcdName) {
        return etcd.endsWith("/" + etcdName);
    }
}
