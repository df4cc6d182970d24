package dev.rekindle.controller.schedule;

import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.controller.status.Recorded;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The schedule's position in its timetable, as stored in the status. Runs that were due under another timetable or
 * during a suspension are never started.
 *
 * @param timetable the current cron expression and time zone
 * @param countsFrom scheduled times up to this one are ignored
 * @param handled the latest scheduled time that was handled, under any timetable
 */
record Memory(String timetable, Instant countsFrom, Optional<Instant> handled) {
    /** Stored as the timetable of a suspended schedule. */
    static final String SUSPENDED = "Suspended";

    /** Stored as the timetable of an invalid schedule. */
    static final String UNREADABLE = "Unreadable";

    /** Reads the position. Times from a clock that was ahead count as now, so that they do not block backups. */
    static Memory of(EtcdBackupSchedule schedule, Instant time) {
        Instant now = time.truncatedTo(ChronoUnit.SECONDS);
        EtcdBackupScheduleSpec spec = schedule.getSpec();
        String timetable = spec.schedule() + " " + spec.timeZone();
        Optional<EtcdBackupScheduleStatus> before = Optional.ofNullable(schedule.getStatus());
        Optional<String> known = before.flatMap(status -> Optional.ofNullable(status.timetable()));
        Instant created = Instant.parse(schedule.getMetadata().getCreationTimestamp());
        Optional<Instant> countsFrom = before.flatMap(status -> Optional.ofNullable(status.countsFrom()))
                .map(from -> new Recorded(from).believed(now));
        Optional<Instant> handled = before.flatMap(status -> Optional.ofNullable(status.lastScheduleTime()))
                .map(last -> new Recorded(last).believed(now));
        if (known.isEmpty()) {
            return new Memory(timetable, created, Optional.empty());
        }
        return known.get().equals(timetable)
                ? new Memory(timetable, countsFrom.orElse(created), handled)
                : new Memory(timetable, now, handled);
    }

    /**
     * Returns the time from which an immediate backup is due: the creation of the schedule or of its etcd. Ignores an
     * etcd creation time in the future, because no backup would ever be newer.
     */
    Optional<Instant> beginning(EtcdBackupSchedule schedule, Instant now) {
        Instant created = Instant.parse(schedule.getMetadata().getCreationTimestamp());
        return countsFrom.equals(created)
                ? Optional.of(created)
                : Beginning.of(schedule).filter(begin -> !new Recorded(begin).liesAhead(now));
    }
}
