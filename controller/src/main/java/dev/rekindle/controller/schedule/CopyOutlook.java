package dev.rekindle.controller.schedule;

import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.schedule.CopyStanding;
import dev.rekindle.controller.status.Sentences;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of a schedule's copies in one destination.
 *
 * @param newestFirst the completed backups
 */
record CopyOutlook(String destination, List<OwnBackup> newestFirst) {
    CopyOutlook {
        newestFirst = List.copyOf(newestFirst);
    }

    /** Returns the end times of a backup and of the latest attempt of each copy. */
    static Stream<Instant> ends(EtcdBackupStatus status) {
        return Stream.concat(
                Stream.ofNullable(status.completionTime()),
                status.copies().stream().flatMap(copy -> Stream.ofNullable(copy.endTime())));
    }

    /** Returns the completion time of the latest backup with a copy in the destination. */
    Optional<Instant> lastCopied() {
        return newestFirst.stream()
                .filter(backup -> backup.liesIn(destination))
                .flatMap(backup -> Optional.ofNullable(backup.run().completionTime()).stream())
                .max(Instant::compareTo);
    }

    /** Returns the entry for the schedule's status. */
    CopyStanding standing() {
        return new CopyStanding(
                destination,
                lastCopied().orElse(null),
                newestFirst.stream()
                        .findFirst()
                        .filter(newest -> !newest.liesIn(destination))
                        .map(this::missing)
                        .map(Sentences::fitted)
                        .orElse(null));
    }

    private String missing(OwnBackup newest) {
        String said = newest.uncopied().get(destination);
        if (said == null) {
            return "the newest backup has no copy there; future backups will be copied";
        }
        return said.isEmpty() ? "the newest backup is being copied" : said;
    }
}
