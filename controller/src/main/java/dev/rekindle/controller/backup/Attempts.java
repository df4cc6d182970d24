package dev.rekindle.controller.backup;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupAttempt;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupSpec;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.controller.status.Recorded;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What a status tells of the attempts that there were. */
final class Attempts {
    /** So many of the newest stand in a status. */
    static final int KEPT = 10;

    /** What one has that begins after the deadline, and only looks at what the last one left. */
    private static final Duration LOOK = Duration.ofMinutes(2);

    private static final Set<String> FROM_OUTSIDE = Set.of(Reason.INTERRUPTED.toString(), Reason.CUT_OFF.toString());

    /** How Kubernetes or a controller ends one that does not do so itself. */
    private static final Set<String> UNTOLD = Set.of(Reason.CUT_OFF.toString(), Reason.JOB_FAILED.toString());

    private Attempts() {}

    /** The newest. */
    static Optional<BackupAttempt> last(EtcdBackupStatus status) {
        List<BackupAttempt> attempts = status.attempts();
        return attempts.isEmpty() ? Optional.empty() : Optional.of(attempts.getLast());
    }

    static int lastNumber(EtcdBackup backup) {
        return last(BackupStatuses.of(backup)).map(BackupAttempt::number).orElse(0);
    }

    /** Returns the latest attempt if it has not ended. */
    static Optional<BackupAttempt> open(EtcdBackup backup) {
        return last(BackupStatuses.of(backup)).filter(last -> last.endTime() == null);
    }

    static boolean isOpen(EtcdBackup backup, int number) {
        return open(backup).filter(open -> open.number() == number).isPresent();
    }

    /** Adds an attempt or replaces the one with its number, and keeps the latest {@value #KEPT}. */
    static List<BackupAttempt> put(List<BackupAttempt> attempts, BackupAttempt latest) {
        var all = new ArrayList<>(attempts);
        all.removeIf(attempt -> attempt.number() == latest.number());
        all.add(latest);
        return all.subList(Math.max(0, all.size() - KEPT), all.size());
    }

    /** How many have failed by themselves. An attempt that was ended from outside, as by a node's drain, is not held against the backup. */
    static int failed(List<BackupAttempt> attempts) {
        return (int) attempts.stream()
                .filter(attempt -> attempt.reason() != null)
                .filter(attempt -> !FROM_OUTSIDE.contains(attempt.reason()))
                .count();
    }

    /**
     * Whether more than {@value #KEPT} in a row were cut off, the open one among them. A controller may die so often for reasons of its own; beyond that it is
     * taken for what this backup does to it.
     */
    static boolean areAllCutOff(EtcdBackupStatus status) {
        return last(status).filter(last -> last.number() > KEPT).isPresent()
                && status.attempts().stream()
                        .allMatch(attempt -> attempt.endTime() == null
                                || Reason.CUT_OFF.toString().equals(attempt.reason()));
    }

    /** Until when all attempts together have time; empty before the first. Where the clock was ahead then, it counts from the first attempt of the right time. */
    static Optional<Instant> deadline(EtcdBackupSpec spec, EtcdBackupStatus status, Instant now) {
        return Optional.ofNullable(status.startTime())
                .map(start -> Stream.concat(
                                Stream.of(start), status.attempts().stream().map(BackupAttempt::startTime))
                        .filter(time -> !new Recorded(time).liesAhead(now))
                        .findFirst()
                        .orElse(now)
                        .plus(DurationText.parse(spec.timeout())));
    }

    /** Until when an attempt that begins now is let run. */
    static Instant limit(EtcdBackupSpec spec, EtcdBackupStatus status, Instant now) {
        return deadline(spec, status, now).filter(now::isBefore).orElseGet(() -> now.plus(LOOK));
    }

    /**
     * Whether another attempt is to look at what this one left, however late it is: it may have stored everything and could not tell. Not after one that was late
     * itself.
     */
    static boolean deservesALook(BackupAttempt last, Instant deadline, Instant now) {
        return (last.endTime() == null || UNTOLD.contains(String.valueOf(last.reason())))
                && new Recorded(last.startTime()).believed(now).isBefore(deadline);
    }

    /** How long to wait after so many failures in a row. */
    static Duration delay(int failures, BackupSettings.Pace pace) {
        Duration delay = pace.firstRetry();
        for (int i = 1; i < failures && delay.compareTo(pace.longestRetry()) < 0; i++) {
            delay = delay.multipliedBy(2);
        }
        return delay.compareTo(pace.longestRetry()) < 0 ? delay : pace.longestRetry();
    }
}
