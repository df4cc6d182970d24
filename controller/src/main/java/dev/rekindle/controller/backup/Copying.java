package dev.rekindle.controller.backup;

import dev.rekindle.api.Progress;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.CopyReport;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.controller.backup.Runs.Run;
import dev.rekindle.controller.status.Recorded;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Schedules the copies of completed backups. Copies have their own slots, so no backup waits for one. */
final class Copying implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Copying.class);

    /** A copy needs as much memory as a backup. The limit in config/manager allows for this many and a spare slot. */
    private static final int AT_ONCE = 1;

    /** How often a queued copy is reconciled without an event. */
    private static final Duration QUEUE_LOOK = Duration.ofMinutes(1);

    private static final Duration SOON = Duration.ofSeconds(1);

    private final BackupTools tools;
    private final Runs runs;

    /**
     * Creates the scheduler.
     *
     * @param changed called when a copy attempt ends
     */
    Copying(BackupTools tools, Consumer<BackupId> changed) {
        this.tools = tools;
        this.runs = new Runs(AT_ONCE, changed);
    }

    /** Schedules the next copy. Returns the requeue delay, or empty if no work remains. */
    Optional<Duration> see(EtcdBackup live) {
        BackupId id = BackupId.of(live);
        if (runs.knows(id)) {
            return Optional.of(QUEUE_LOOK);
        }
        Instant now = tools.now();
        return switch (CopyStep.of(live, tools.pace(), now)) {
            case CopyStep.Nothing() -> Optional.empty();
            case CopyStep.Wait(Duration time) -> Optional.of(time);
            case CopyStep.Copy(String destination) -> {
                // Either store may be the unavailable one.
                String way = Objects.requireNonNull(live.getStatus().object()).destination() + " to " + destination;
                runs.submit(way, new CopyRun(id, destination, tools));
                yield Optional.of(QUEUE_LOOK);
            }
            case CopyStep.GiveUp giveUp -> {
                LOG.atWarn()
                        .addKeyValue("backup", id)
                        .addKeyValue("destination", giveUp.destination())
                        .log("giving up on the copy: its deadline has passed");
                tools.statuses().write(id, read -> giveUp(read, giveUp, now));
                yield Optional.of(SOON);
            }
        };
    }

    private EtcdBackup giveUp(EtcdBackup read, CopyStep.GiveUp decided, Instant now) {
        return CopyStep.of(read, tools.pace(), now).equals(decided)
                ? new Copies(read, now).givenUp(decided.destination())
                : read;
    }

    /** Cancels the copies of a deleted backup. Returns whether any controller may still be running one. */
    boolean end(EtcdBackup live) {
        BackupId id = BackupId.of(live);
        runs.cancel(id, Run.Cancel.DELETED);
        return runs.knows(id) || CopyStep.isWorkedOn(live, tools.pace(), tools.now());
    }

    /** Cancels all copies without waiting. */
    void stop() {
        runs.stop();
    }

    @Override
    public void close() {
        runs.close();
    }

    /** The next action for a backup's copies, as a function of the live object and the time. */
    sealed interface CopyStep {
        /** How long after the backup completes a copy is retried. An alert reports a store that is down for longer. */
        Duration WITHIN = Duration.ofHours(24);

        /** The retry delay is a quarter of the time since the backup completed, up to this limit. */
        Duration LONGEST_PAUSE = Duration.ofHours(1);

        /** Every copy has completed or failed. */
        record Nothing() implements CopyStep {}

        record Copy(String destination) implements CopyStep {}

        record Wait(Duration time) implements CopyStep {}

        /** Fail the copy without another attempt. */
        record GiveUp(String destination) implements CopyStep {}

        static CopyStep of(EtcdBackup backup, BackupSettings.Pace pace, Instant now) {
            EtcdBackupStatus status = BackupStatuses.of(backup);
            List<CopyReport> open = status.copies().stream()
                    .filter(copy -> copy.phase() != BackupPhase.COMPLETED && copy.phase() != BackupPhase.FAILED)
                    .toList();
            if (open.isEmpty()) {
                return new Nothing();
            }
            Optional<Duration> working = open.stream()
                    .flatMap(copy -> working(copy, pace, now).stream())
                    .findFirst();
            if (working.isPresent()) {
                return new Wait(working.get());
            }
            var complete = new Recorded(Objects.requireNonNull(status.completionTime(), "status.completionTime"));
            Instant end = complete.believed(now).plus(WITHIN);
            if (!now.isBefore(end)) {
                CopyReport late = open.getFirst();
                return wasCutOffBefore(late, end) ? new Copy(late.destination()) : new GiveUp(late.destination());
            }
            CopyReport next = open.stream()
                    .min(Comparator.comparing(copy -> due(copy, complete, pace, now)))
                    .orElseThrow();
            Duration left = Duration.between(now, due(next, complete, pace, now));
            return left.isPositive() ? new Wait(left) : new Copy(next.destination());
        }

        /** Returns whether any controller is still sending heartbeats for a copy. */
        static boolean isWorkedOn(EtcdBackup backup, BackupSettings.Pace pace, Instant now) {
            return Copies.of(backup).stream()
                    .anyMatch(copy -> working(copy, pace, now).isPresent());
        }

        /** Returns the time until the running attempt counts as lost; empty if none is alive. */
        private static Optional<Duration> working(CopyReport copy, BackupSettings.Pace pace, Instant now) {
            return Optional.ofNullable(copy.progress())
                    .filter(_ -> copy.phase() == BackupPhase.RUNNING)
                    .map(Progress::time)
                    .map(heard -> new Recorded(heard).left(pace.takeOver(), now))
                    .filter(Duration::isPositive);
        }

        /**
         * Returns whether a lost attempt started before the deadline. What it stored is then checked once, however late.
         */
        private static boolean wasCutOffBefore(CopyReport copy, Instant end) {
            return copy.phase() == BackupPhase.RUNNING
                    && Optional.ofNullable(copy.startTime())
                            .filter(end::isAfter)
                            .isPresent();
        }

        private static Instant due(CopyReport copy, Recorded complete, BackupSettings.Pace pace, Instant now) {
            // A lost attempt ended at its last heartbeat.
            Instant ended =
                    copy.progress() == null ? copy.endTime() : copy.progress().time();
            if (ended == null || new Recorded(ended).liesAhead(now)) {
                return complete.believed(now);
            }
            if (complete.liesAhead(now)) {
                return ended.plus(LONGEST_PAUSE); // the elapsed time is unknown
            }
            Duration quarter = Duration.between(complete.time(), ended).dividedBy(4);
            Duration pause = quarter.compareTo(pace.firstRetry()) < 0 ? pace.firstRetry() : quarter;
            return ended.plus(pause.compareTo(LONGEST_PAUSE) < 0 ? pause : LONGEST_PAUSE);
        }
    }
}
