package dev.rekindle.console.etcd;

import dev.rekindle.console.page.Display;
import dev.rekindle.kubectl.view.BackupSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The keys and sizes of an etcd's backups over time.
 *
 * @param backups the completed ones, oldest first
 */
public record Timeline(List<BackupSummary> backups) {
    public static final int WIDTH = 1000;
    public static final int HEIGHT = 100;

    /** More points than this cannot be told apart. */
    private static final int MAX_POINTS = 500;

    /** A smaller loss of keys is ordinary churn. */
    private static final double MIN_DROP = 0.1;

    private static final int MARGIN = 6;

    /** A loss of keys between two backups. */
    public record Drop(BackupSummary before, BackupSummary after) {

        public String describe() {
            long lost = before.keys() - after.keys();
            return Display.count(lost, "key") + " fewer (" + Math.round(100.0 * lost / before.keys()) + "%)";
        }
    }

    static Timeline of(List<BackupSummary> newestFirst) {
        return new Timeline(newestFirst.stream()
                .filter(backup -> backup.phase().equals("Completed") && backup.size() > 0)
                .limit(MAX_POINTS)
                .toList()
                .reversed());
    }

    public List<Drop> drops() {
        return IntStream.range(1, backups.size())
                .mapToObj(index -> new Drop(backups.get(index - 1), backups.get(index)))
                .filter(drop -> drop.after().keys() < drop.before().keys()
                        && drop.after().keys() <= drop.before().keys() * (1 - MIN_DROP))
                .toList();
    }

    /** Returns the newest drop, unless the keys have come back since. */
    public Optional<Drop> openDrop() {
        return drops().reversed().stream()
                .filter(drop -> backups.getLast().keys() <= drop.before().keys() * (1 - MIN_DROP))
                .findFirst();
    }

    public long max(ToLongFunction<BackupSummary> value) {
        return backups.stream().mapToLong(value).max().orElse(0);
    }

    /** Returns the points of an SVG polyline. The scale starts at zero, so that a drop is not exaggerated. */
    public String points(ToLongFunction<BackupSummary> value) {
        double max = Math.max(1, max(value));
        return backups.stream()
                .map(backup -> x(backup) + ","
                        + Math.round(HEIGHT - MARGIN - (HEIGHT - 2 * MARGIN) * (value.applyAsLong(backup) / max)))
                .collect(Collectors.joining(" "));
    }

    public long x(BackupSummary backup) {
        Instant start = backups.getFirst().time();
        double span =
                Math.max(1, Duration.between(start, backups.getLast().time()).toSeconds());
        return Math.round(MARGIN
                + (WIDTH - 2 * MARGIN) * (Duration.between(start, backup.time()).toSeconds() / span));
    }
}
