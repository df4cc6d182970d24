package dev.rekindle.kubectl.view;

import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that back up the cluster's own etcd.
 *
 * @param copies the newest copy of any node in each destination of the schedule
 */
public record ControlPlaneStatus(List<Node> nodes, List<Copy> copies) {

    /**
     * One node.
     *
     * @param problem why it is failing; otherwise empty
     */
    public record Node(
            String name,
            EtcdState state,
            @Nullable BackupSummary lastVerified,
            @Nullable Instant nextRun,
            @Nullable Long freeBytes,
            List<Copy> copies,
            String problem) {}

    /**
     * The copies in one destination.
     *
     * @param lastCopied the time of the newest backup that has one
     */
    public record Copy(String destination, @Nullable Instant lastCopied) {
        public String describe(Function<Instant, String> age) {
            return lastCopied == null ? "no copy in " + destination : destination + " " + age.apply(lastCopied);
        }
    }

    /** Returns a line such as {@code 3 of 3 nodes, newest 12m, offsite 12m}. It counts the nodes that have a backup and no problem. */
    public String describe(Function<Instant, String> age) {
        long working = nodes.stream()
                .filter(node -> node.lastVerified() != null && node.problem().isEmpty())
                .count();
        return working + " of " + nodes.size() + (nodes.size() == 1 ? " node" : " nodes")
                + nodes.stream()
                        .flatMap(node -> Stream.ofNullable(node.lastVerified()))
                        .max(BackupSummary.OLDEST_FIRST)
                        .map(newest -> ", newest " + age.apply(newest.time()))
                        .orElse("")
                + copies.stream().map(copy -> ", " + copy.describe(age)).collect(Collectors.joining());
    }
}
