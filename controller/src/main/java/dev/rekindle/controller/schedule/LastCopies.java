package dev.rekindle.controller.schedule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps the newest backups that have copies. Deleting a backup also deletes its copies, so retention would otherwise
 * empty a copy destination while new copies fail.
 *
 * @param reasons why each backup is kept, by EtcdBackup UID
 */
record LastCopies(Map<String, List<String>> reasons) {
    LastCopies {
        reasons = Map.copyOf(reasons);
    }

    /** Keeps the newest {@code count} completed backups in each copy destination, according to their statuses. */
    static LastCopies of(List<OwnBackup> newestFirst, List<String> destinations, int count) {
        var reasons = new HashMap<String, List<String>>();
        for (String destination : destinations) {
            String reason = count == 1
                    ? "the newest backup with a copy in destination " + destination
                    : "one of the " + count + " newest backups with a copy in destination " + destination;
            newestFirst.stream()
                    .filter(backup -> backup.liesIn(destination))
                    .limit(count)
                    .forEach(backup -> reasons.computeIfAbsent(backup.uid(), _ -> new ArrayList<>())
                            .add(reason));
        }
        return new LastCopies(reasons);
    }

    /** Returns why the backup is kept; empty if its copies do not require it. */
    List<String> of(OwnBackup backup) {
        return reasons.getOrDefault(backup.uid(), List.of());
    }
}
