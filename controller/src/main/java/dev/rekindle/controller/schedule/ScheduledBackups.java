package dev.rekindle.controller.schedule;

import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.schedule.CopyStanding;
import dev.rekindle.controller.schedule.ScheduledBackup.ScheduleLabels;
import dev.rekindle.controller.schedule.ScheduledBackup.Stage;
import dev.rekindle.controller.status.RecordedTime;
import dev.rekindle.controller.status.StatusText;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The existing EtcdBackups of one schedule, sorted by scheduled time. Includes those that are being deleted. */
record ScheduledBackups(List<ScheduledBackup> newestFirst) {
    private static final Comparator<ScheduledBackup> OLDEST_FIRST =
            Comparator.comparing(ScheduledBackup::due).thenComparing(ScheduledBackup::name);

    ScheduledBackups {
        newestFirst = newestFirst.stream().sorted(OLDEST_FIRST.reversed()).toList();
    }

    /** Returns the scheduled times that have a backup. */
    Set<Instant> taken() {
        return newestFirst.stream()
                .filter(backup -> !backup.metadata().clockWasAhead())
                .map(ScheduledBackup::due)
                .collect(Collectors.toSet());
    }

    /** Returns the backups with a scheduled or completion time in the future, which means that the clock was ahead. */
    List<ScheduledBackup> withFutureTimes(Instant now) {
        return newestFirst.stream()
                .filter(backup -> Stream.of(
                                Optional.of(backup.due()),
                                Optional.ofNullable(backup.run().completionTime()))
                        .flatMap(Optional::stream)
                        .anyMatch(time -> new RecordedTime(time).isInFuture(now)))
                .toList();
    }

    /**
     * Returns the backup name for a scheduled time. If a backup from a clock that was ahead has that name, uses the
     * next free second. The result is deterministic, so no backup is taken twice.
     */
    String name(ScheduleId schedule, Instant time) {
        Set<String> wrong = newestFirst.stream()
                .filter(backup -> backup.metadata().clockWasAhead())
                .map(ScheduledBackup::name)
                .collect(Collectors.toSet());
        return Stream.iterate(time, second -> second.plusSeconds(1))
                .map(second -> ScheduleLabels.name(schedule, second))
                .filter(name -> !wrong.contains(name))
                .findFirst()
                .orElseThrow();
    }

    List<ScheduledBackup> active() {
        return at(Stage.ACTIVE);
    }

    List<ScheduledBackup> completed() {
        return at(Stage.COMPLETED);
    }

    List<ScheduledBackup> failed() {
        return at(Stage.FAILED);
    }

    List<ScheduledBackup> deleting() {
        return at(Stage.DELETING);
    }

    private List<ScheduledBackup> at(Stage stage) {
        return newestFirst.stream().filter(backup -> backup.stage() == stage).toList();
    }

    /**
     * The state of a schedule's copies in one destination.
     *
     * @param newestFirst the completed backups
     */
    record CopySummary(String destination, List<ScheduledBackup> newestFirst) {
        CopySummary {
            newestFirst = List.copyOf(newestFirst);
        }

        /** Returns the end times of a backup and of the latest attempt of each copy. */
        static Stream<Instant> endTimes(EtcdBackupStatus status) {
            return Stream.concat(
                    Stream.ofNullable(status.completionTime()),
                    status.copies().stream().flatMap(copy -> Stream.ofNullable(copy.endTime())));
        }

        /** Returns the completion time of the latest backup with a copy in the destination. */
        Optional<Instant> lastCopied() {
            return newestFirst.stream()
                    .filter(backup -> backup.isStoredIn(destination))
                    .flatMap(backup -> Optional.ofNullable(backup.run().completionTime()).stream())
                    .max(Instant::compareTo);
        }

        /** Returns the entry for the schedule's status. */
        CopyStanding toStatus() {
            return new CopyStanding(
                    destination,
                    lastCopied().orElse(null),
                    newestFirst.stream()
                            .findFirst()
                            .filter(newest -> !newest.isStoredIn(destination))
                            .map(this::missing)
                            .map(StatusText::truncate)
                            .orElse(null));
        }

        private String missing(ScheduledBackup newest) {
            String message = newest.uncopied().get(destination);
            if (message == null) {
                return "the newest backup has no copy there; future backups will be copied";
            }
            return message.isEmpty() ? "the newest backup is being copied" : message;
        }
    }
}
