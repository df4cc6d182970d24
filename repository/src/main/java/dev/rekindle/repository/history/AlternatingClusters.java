package dev.rekindle.repository.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Two etcd clusters that back up to the same place, so that the newest backup alternates between them. Consecutive IDs
 * count as one cluster, because a restore changes the ID. Alternating IDs usually mean two, although a restored cluster
 * regains its first ID when it is recreated or rolled back.
 *
 * @param newest the newest backup of one
 * @param other the newest backup of the other
 */
public record AlternatingClusters(BackupSummary newest, BackupSummary other) {

    /**
     * Returns the newest backup's cluster and one that alternates with it. Alternations that ended before that cluster
     * appeared are ignored; they usually come from repeated restores.
     */
    public static Optional<AlternatingClusters> ofNewest(List<BackupSummary> newestFirst) {
        if (newestFirst.isEmpty()) {
            return Optional.empty();
        }
        BackupSummary newest = newestFirst.getFirst();
        List<BackupSummary> before = newestFirst.stream()
                .dropWhile(one -> one.clusterId().equals(newest.clusterId()))
                .toList();
        return before.stream().anyMatch(one -> one.clusterId().equals(newest.clusterId()))
                ? Optional.of(new AlternatingClusters(newest, before.getFirst()))
                : Optional.empty();
    }

    /** Returns the two clusters that alternated most recently. */
    public static Optional<AlternatingClusters> find(List<BackupSummary> newestFirst) {
        Map<String, BackupSummary> newestOf = new HashMap<>();
        String current = "";
        for (BackupSummary one : newestFirst) {
            BackupSummary seen = newestOf.putIfAbsent(one.clusterId(), one);
            if (seen != null && !one.clusterId().equals(current)) {
                return Optional.of(new AlternatingClusters(seen, newestOf.getOrDefault(current, one)));
            }
            current = one.clusterId();
        }
        return Optional.empty();
    }

    /** Returns the newest backup of each run of consecutive backups with the same cluster ID. */
    public static List<BackupSummary> lastBeforeEachSwitch(List<BackupSummary> newestFirst) {
        var last = new ArrayList<BackupSummary>();
        for (BackupSummary one : newestFirst) {
            if (last.isEmpty() || !last.getLast().clusterId().equals(one.clusterId())) {
                last.add(one);
            }
        }
        return last;
    }

    /** Describes both clusters for users. */
    public String explanation() {
        return "backups of two etcd clusters alternate: " + named(newest) + " and " + named(other);
    }

    private static String named(BackupSummary one) {
        return one.name() + " is from cluster " + one.clusterId();
    }
}
