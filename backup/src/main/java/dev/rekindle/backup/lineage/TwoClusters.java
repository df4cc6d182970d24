package dev.rekindle.backup.lineage;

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
public record TwoClusters(Taken newest, Taken other) {

    /**
     * Returns the newest backup's cluster and one that alternates with it. Alternations that ended before that cluster
     * appeared are ignored; they usually come from repeated restores.
     */
    public static Optional<TwoClusters> ofNewest(List<Taken> newestFirst) {
        if (newestFirst.isEmpty()) {
            return Optional.empty();
        }
        Taken newest = newestFirst.getFirst();
        List<Taken> before = newestFirst.stream()
                .dropWhile(one -> one.clusterId().equals(newest.clusterId()))
                .toList();
        return before.stream().anyMatch(one -> one.clusterId().equals(newest.clusterId()))
                ? Optional.of(new TwoClusters(newest, before.getFirst()))
                : Optional.empty();
    }

    /** Returns the two clusters that alternated most recently. */
    public static Optional<TwoClusters> among(List<Taken> newestFirst) {
        Map<String, Taken> newestOf = new HashMap<>();
        String current = "";
        for (Taken one : newestFirst) {
            Taken seen = newestOf.putIfAbsent(one.clusterId(), one);
            if (seen != null && !one.clusterId().equals(current)) {
                return Optional.of(new TwoClusters(seen, newestOf.getOrDefault(current, one)));
            }
            current = one.clusterId();
        }
        return Optional.empty();
    }

    /** Returns the newest backup of each run of consecutive backups with the same cluster ID. */
    public static List<Taken> lastOfEachTurn(List<Taken> newestFirst) {
        var last = new ArrayList<Taken>();
        for (Taken one : newestFirst) {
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

    private static String named(Taken one) {
        return one.name() + " is from cluster " + one.clusterId();
    }
}
