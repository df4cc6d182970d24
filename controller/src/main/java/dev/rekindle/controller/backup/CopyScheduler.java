package dev.rekindle.controller.backup;

import dev.rekindle.api.Progress;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.CopyReport;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.controller.backup.BackupExecutor.Task;
import dev.rekindle.controller.backup.BackupStatuses.BackupId;
import dev.rekindle.controller.status.RecordedTime;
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
final class CopyScheduler implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CopyScheduler.class);

    /** A copy needs as much memory as a backup. The limit in config/manager allows for this many and a spare slot. */
    private static final int CONCURRENCY = 1;

    /** How often a queued copy is reconciled without an event. */
    private static final Duration QUEUE_POLL = Duration.ofMinutes(1);

    private static final Duration SHORT_REQUEUE = Duration.ofSeconds(1);

    private final BackupServices services;
    private final BackupExecutor executor;

    /**
     * Creates the scheduler.
     *
     * @param changed called when a copy attempt ends
     */
    CopyScheduler(BackupServices services, Consumer<BackupId> changed) {
        this.services = services;
        this.executor = new BackupExecutor(CONCURRENCY, changed);
    }

    /** Schedules the next copy. Returns the requeue delay, or empty if no work remains. */
    Optional<Duration> reconcile(EtcdBackup live) {
        BackupId id = BackupId.of(live);
        if (executor.contains(id)) {
            return Optional.of(QUEUE_POLL);
        }
        Instant now = services.now();
        return switch (CopyDecision.of(live, services.intervals(), now)) {
            case CopyDecision.Nothing() -> Optional.empty();
            case CopyDecision.Wait(Duration time) -> Optional.of(time);
            case CopyDecision.Copy(String destination) -> {
                // Either store may be the unavailable one.
                String route = Objects.requireNonNull(live.getStatus().object()).destination() + " to " + destination;
                executor.submit(route, new CopyTask(id, destination, services));
                yield Optional.of(QUEUE_POLL);
            }
            case CopyDecision.GiveUp giveUp -> {
                LOG.atWarn()
                        .addKeyValue("backup", id)
                        .addKeyValue("destination", giveUp.destination())
                        .log("giving up on the copy: its deadline has passed");
                services.statuses().write(id, read -> giveUp(read, giveUp, now));
                yield Optional.of(SHORT_REQUEUE);
            }
        };
    }

    private EtcdBackup giveUp(EtcdBackup read, CopyDecision.GiveUp decided, Instant now) {
        return CopyDecision.of(read, services.intervals(), now).equals(decided)
                ? new CopyStatusTransitions(read, now).timedOut(decided.destination())
                : read;
    }

    /** Cancels the copies of a deleted backup. Returns whether any controller may still be running one. */
    boolean cancel(EtcdBackup live) {
        BackupId id = BackupId.of(live);
        executor.cancel(id, Task.CancelReason.DELETED);
        return executor.contains(id) || CopyDecision.hasLiveAttempt(live, services.intervals(), services.now());
    }

    /** Cancels all copies without waiting. */
    void stop() {
        executor.stop();
    }

    @Override
    public void close() {
        executor.close();
    }

    /** The next action for a backup's copies, as a function of the live object and the time. */
    sealed interface CopyDecision {
        /** How long after the backup completes a copy is retried. An alert reports a store that is down for longer. */
        Duration TIMEOUT = Duration.ofHours(24);

        /** The retry delay is a quarter of the time since the backup completed, up to this limit. */
        Duration MAX_BACKOFF = Duration.ofHours(1);

        /** Every copy has completed or failed. */
        record Nothing() implements CopyDecision {}

        record Copy(String destination) implements CopyDecision {}

        record Wait(Duration time) implements CopyDecision {}

        /** Fail the copy without another attempt. */
        record GiveUp(String destination) implements CopyDecision {}

        static CopyDecision of(EtcdBackup backup, BackupSettings.Intervals intervals, Instant now) {
            EtcdBackupStatus status = BackupStatuses.of(backup);
            List<CopyReport> open = status.copies().stream()
                    .filter(copy -> copy.phase() != BackupPhase.COMPLETED && copy.phase() != BackupPhase.FAILED)
                    .toList();
            if (open.isEmpty()) {
                return new Nothing();
            }
            Optional<Duration> untilTakeover = open.stream()
                    .flatMap(copy -> untilTakeover(copy, intervals, now).stream())
                    .findFirst();
            if (untilTakeover.isPresent()) {
                return new Wait(untilTakeover.get());
            }
            var complete = new RecordedTime(Objects.requireNonNull(status.completionTime(), "status.completionTime"));
            Instant end = complete.clampTo(now).plus(TIMEOUT);
            if (!now.isBefore(end)) {
                CopyReport late = open.getFirst();
                return wasCutOffBefore(late, end) ? new Copy(late.destination()) : new GiveUp(late.destination());
            }
            CopyReport next = open.stream()
                    .min(Comparator.comparing(copy -> due(copy, complete, intervals, now)))
                    .orElseThrow();
            Duration left = Duration.between(now, due(next, complete, intervals, now));
            return left.isPositive() ? new Wait(left) : new Copy(next.destination());
        }

        /** Returns whether any controller is still sending heartbeats for a copy. */
        static boolean hasLiveAttempt(EtcdBackup backup, BackupSettings.Intervals intervals, Instant now) {
            return CopyStatusTransitions.of(backup).stream()
                    .anyMatch(copy -> untilTakeover(copy, intervals, now).isPresent());
        }

        /** Returns the time until the running attempt counts as lost; empty if none is alive. */
        private static Optional<Duration> untilTakeover(
                CopyReport copy, BackupSettings.Intervals intervals, Instant now) {
            return Optional.ofNullable(copy.progress())
                    .filter(_ -> copy.phase() == BackupPhase.RUNNING)
                    .map(Progress::time)
                    .map(heartbeat -> new RecordedTime(heartbeat).remaining(intervals.takeOver(), now))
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

        private static Instant due(
                CopyReport copy, RecordedTime complete, BackupSettings.Intervals intervals, Instant now) {
            // A lost attempt ended at its last heartbeat.
            Instant ended =
                    copy.progress() == null ? copy.endTime() : copy.progress().time();
            if (ended == null || new RecordedTime(ended).isInFuture(now)) {
                return complete.clampTo(now);
            }
            if (complete.isInFuture(now)) {
                return ended.plus(MAX_BACKOFF); // the elapsed time is unknown
            }
            Duration quarter = Duration.between(complete.time(), ended).dividedBy(4);
            Duration pause = quarter.compareTo(intervals.firstRetry()) < 0 ? intervals.firstRetry() : quarter;
            return ended.plus(pause.compareTo(MAX_BACKOFF) < 0 ? pause : MAX_BACKOFF);
        }
    }
}
