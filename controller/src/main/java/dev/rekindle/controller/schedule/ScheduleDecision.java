package dev.rekindle.controller.schedule;

import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.controller.status.RecordedTime;
import dev.rekindle.timetable.Timetable;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a schedule must do now, as a pure function of its state. After missed runs, only the latest one is run.
 *
 * @param handled the latest scheduled time that is handled once the step is done
 * @param missed the runs up to that time that have no backup; counts at most 1,000
 * @param next the next scheduled time, if any
 */
record ScheduleDecision(Step step, Instant handled, Missed missed, Optional<Instant> next) {
    private static final int MAX_COUNTED = 1000;

    static final String REPLACED = "a newer run became due first, and only the latest missed run is started";
    static final String TOO_LATE = "it could not start within spec.startingDeadline";

    sealed interface Step {
        /** Nothing is due. */
        record Idle() implements Step {}

        /** Take the backup scheduled for this time. */
        record Take(Instant time) implements Step {}

        /** The backup scheduled for this time waits for earlier ones to finish. */
        record Wait(Instant time) implements Step {}
    }

    /** Scheduled times without a backup. */
    record Missed(long count, Optional<Newest> newest) {
        static final Missed NONE = new Missed(0, Optional.empty());

        record Newest(Instant time, String why) {}
    }

    /**
     * The input of a decision. A time may be slightly in the future if the clock was set back. Callers exclude times
     * far in the future, which would block all backups until then.
     *
     * @param countsFrom scheduled times up to this one are ignored
     * @param handled the latest scheduled time that was handled, if any
     * @param immediateFrom triggers an immediate backup if nothing was handled since this time
     * @param deadline how late a run may start; empty for no limit
     * @param taken the scheduled times that have a backup
     * @param busy whether a due run must wait
     */
    record ScheduleState(
            Instant countsFrom,
            Optional<Instant> handled,
            Optional<Instant> immediateFrom,
            Optional<Duration> deadline,
            Set<Instant> taken,
            boolean busy) {
        ScheduleState {
            taken = Set.copyOf(taken);
        }

        /** Returns the scheduled time of the immediate backup, if one is due. */
        private Optional<Instant> immediateRun() {
            return immediateFrom
                    .filter(begin ->
                            Stream.concat(handled.stream(), taken.stream()).allMatch(begin::isAfter))
                    .map(begin -> latest(countsFrom, Optional.of(begin)));
        }
    }

    static ScheduleDecision of(Timetable timetable, ScheduleState state, Instant now) {
        Instant before = latest(state.countsFrom(), state.handled());
        Instant base = latest(before, state.taken().stream().max(Instant::compareTo));
        Optional<Instant> due = base.isAfter(now) ? Optional.empty() : timetable.newest(base, now);
        if (due.isEmpty()) {
            due = state.immediateRun();
        }
        Optional<Instant> next = timetable.next(base.isAfter(now) ? base : now);
        if (due.isEmpty()) {
            return new ScheduleDecision(
                    new Step.Idle(), base, missed(timetable, before, base, state.taken(), Optional.empty()), next);
        }
        Instant time = due.get();
        boolean late =
                state.deadline().filter(limit -> now.isAfter(time.plus(limit))).isPresent();
        if (late) {
            var newest = Optional.of(new Missed.Newest(time, TOO_LATE));
            return new ScheduleDecision(
                    new Step.Idle(), time, missed(timetable, before, time, state.taken(), newest), next);
        }
        if (state.busy()) {
            return new ScheduleDecision(
                    new Step.Wait(time), base, missed(timetable, before, base, state.taken(), Optional.empty()), next);
        }
        return new ScheduleDecision(
                new Step.Take(time), time, missed(timetable, before, time, state.taken(), Optional.empty()), next);
    }

    private static Instant latest(Instant one, Optional<Instant> other) {
        return other.filter(one::isBefore).orElse(one);
    }

    /** Counts the missed runs between two times, plus the run that exceeded its deadline. */
    private static Missed missed(
            Timetable timetable, Instant after, Instant before, Set<Instant> taken, Optional<Missed.Newest> late) {
        long count = late.isPresent() ? 1 : 0;
        Optional<Missed.Newest> newest = late;
        Optional<Instant> one = timetable.next(after);
        while (one.isPresent() && one.get().isBefore(before) && count < MAX_COUNTED) {
            if (!taken.contains(one.get())) {
                count++;
                newest = late.isPresent() ? late : superseded(one.get());
            }
            one = timetable.next(one.get());
        }
        return count == 0 ? Missed.NONE : new Missed(count, newest);
    }

    private static Optional<Missed.Newest> superseded(Instant time) {
        return Optional.of(new Missed.Newest(time, REPLACED));
    }

    /**
     * The schedule's position in its timetable, as stored in the status. Runs that were due under another timetable or
     * during a suspension are never started.
     *
     * @param timetable the current cron expression and time zone
     * @param countsFrom scheduled times up to this one are ignored
     * @param handled the latest scheduled time that was handled, under any timetable
     */
    record ScheduleCursor(String timetable, Instant countsFrom, Optional<Instant> handled) {
        /** Stored as the timetable of a suspended schedule. */
        static final String SUSPENDED = "Suspended";

        /** Stored as the timetable of an invalid schedule. */
        static final String UNREADABLE = "Unreadable";

        /** Reads the position. Times from a clock that was ahead count as now, so that they do not block backups. */
        static ScheduleCursor of(EtcdBackupSchedule schedule, Instant time) {
            Instant now = time.truncatedTo(ChronoUnit.SECONDS);
            EtcdBackupScheduleSpec spec = schedule.getSpec();
            String timetable = spec.schedule() + " " + spec.timeZone();
            Optional<EtcdBackupScheduleStatus> before = Optional.ofNullable(schedule.getStatus());
            Optional<String> known = before.flatMap(status -> Optional.ofNullable(status.timetable()));
            Instant created = Instant.parse(schedule.getMetadata().getCreationTimestamp());
            Optional<Instant> countsFrom = before.flatMap(status -> Optional.ofNullable(status.countsFrom()))
                    .map(from -> new RecordedTime(from).clampTo(now));
            Optional<Instant> handled = before.flatMap(status -> Optional.ofNullable(status.lastScheduleTime()))
                    .map(last -> new RecordedTime(last).clampTo(now));
            if (known.isEmpty()) {
                return new ScheduleCursor(timetable, created, Optional.empty());
            }
            return known.get().equals(timetable)
                    ? new ScheduleCursor(timetable, countsFrom.orElse(created), handled)
                    : new ScheduleCursor(timetable, now, handled);
        }

        /**
         * Returns the time from which an immediate backup is due: the creation of the schedule or of its etcd. Ignores an
         * etcd creation time in the future, because no backup would ever be newer.
         */
        Optional<Instant> immediateFrom(EtcdBackupSchedule schedule, Instant now) {
            Instant created = Instant.parse(schedule.getMetadata().getCreationTimestamp());
            return countsFrom.equals(created)
                    ? Optional.of(created)
                    : PolicyAnnotations.etcdCreated(schedule).filter(begin -> !new RecordedTime(begin).isInFuture(now));
        }
    }
}
