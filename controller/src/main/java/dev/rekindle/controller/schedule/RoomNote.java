package dev.rekindle.controller.schedule;

import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.controller.status.RecordedTime;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.snapshot.Sizes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The note in {@code status.retention} about the last time that a volume lacked room. Later passes keep it for a day. */
public record RoomNote(Instant time, String text) {
    private static final Pattern START = Pattern.compile("at ([0-9-]{10}T[0-9:]{8}Z) the volume lacked ");

    static RoomNote of(Instant now, long missingBytes, RetentionDecisions decisions, boolean dryRun) {
        String names = decisions.deletions().stream().map(ScheduledBackup::name).collect(Collectors.joining(", "));
        String action = names.isEmpty()
                ? "nothing may be deleted"
                : (dryRun ? "without dryRun, retention would delete " : "retention deletes ") + names;
        String notes = decisions.notes().stream().map(note -> "; " + note).collect(Collectors.joining());
        return new RoomNote(
                now,
                StatusText.truncate("at " + now + " the volume lacked " + Sizes.needed(missingBytes) + " for a backup: "
                        + action + notes));
    }

    /** Returns the note in a schedule's status, if any. */
    public static Optional<RoomNote> of(EtcdBackupSchedule schedule) {
        return Optional.ofNullable(schedule.getStatus()).map(EtcdBackupScheduleStatus::retention).stream()
                .flatMap(report -> report.notes().stream())
                .flatMap(note -> Optional.of(START.matcher(note))
                        .filter(Matcher::lookingAt)
                        .flatMap(start -> ScheduledBackup.ScheduleLabels.parsed(start.group(1)))
                        .map(time -> new RoomNote(time, note))
                        .stream())
                .findFirst();
    }

    boolean isRecent(Instant now) {
        return time.plus(Duration.ofDays(1)).isAfter(now) && !new RecordedTime(time).isInFuture(now);
    }
}
