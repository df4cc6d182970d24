package dev.rekindle.controller.backup;

import dev.rekindle.api.Progress;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.CopyReport;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.controller.status.Recorded;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** What to do about the copies of a backup. A function of what stands in the live object and of the time. */
sealed interface CopyStep {
    /** How long after the backup was complete a copy is tried. Who mends a store does it within a day, or learns by an alert that it takes longer. */
    Duration WITHIN = Duration.ofHours(24);

    /** Between attempts a quarter of the time passes that there is no copy already, but no more than this. */
    Duration LONGEST_PAUSE = Duration.ofHours(1);

    /** Nothing: each is there, or will never be. */
    record Nothing() implements CopyStep {}

    /** Make the one in this destination. */
    record Copy(String destination) implements CopyStep {}

    /** Look again after a while. */
    record Wait(Duration time) implements CopyStep {}

    /** End the one in this destination without another attempt. */
    record GiveUp(String destination) implements CopyStep {}

    /** Decides. */
    static CopyStep of(EtcdBackup backup, BackupSettings.Pace pace, Instant now) {
        EtcdBackupStatus status = BackupStatuses.of(backup);
        List<CopyReport> open = status.copies().stream()
                .filter(copy -> copy.phase() != BackupPhase.COMPLETED && copy.phase() != BackupPhase.FAILED)
                .toList();
        if (open.isEmpty()) {
            return new Nothing();
        }
        Optional<Duration> working =
                open.stream().flatMap(copy -> working(copy, pace, now).stream()).findFirst();
        if (working.isPresent()) {
            return new Wait(working.get());
        }
        var complete = new Recorded(Objects.requireNonNull(status.completionTime(), "copies are of what is complete"));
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

    /** Whether somebody, here or elsewhere, is believed to make a copy just now. */
    static boolean isWorkedOn(EtcdBackup backup, BackupSettings.Pace pace, Instant now) {
        return Copies.of(backup).stream()
                .anyMatch(copy -> working(copy, pace, now).isPresent());
    }

    /** For how long somebody is still believed to make this copy; empty where nobody is. */
    private static Optional<Duration> working(CopyReport copy, BackupSettings.Pace pace, Instant now) {
        return Optional.ofNullable(copy.progress())
                .filter(_ -> copy.phase() == BackupPhase.RUNNING)
                .map(Progress::time)
                .map(heard -> new Recorded(heard).left(pace.takeOver(), now))
                .filter(Duration::isPositive);
    }

    /** What such a one left has to be looked at, however late it is; but not again and again. */
    private static boolean wasCutOffBefore(CopyReport copy, Instant end) {
        return copy.phase() == BackupPhase.RUNNING
                && Optional.ofNullable(copy.startTime()).filter(end::isAfter).isPresent();
    }

    private static Instant due(CopyReport copy, Recorded complete, BackupSettings.Pace pace, Instant now) {
        // One that was cut off ended when it was last heard of.
        Instant ended =
                copy.progress() == null ? copy.endTime() : copy.progress().time();
        if (ended == null || new Recorded(ended).liesAhead(now)) {
            return complete.believed(now);
        }
        if (complete.liesAhead(now)) {
            return ended.plus(LONGEST_PAUSE); // nobody can tell for how long it has been tried
        }
        Duration quarter = Duration.between(complete.time(), ended).dividedBy(4);
        Duration pause = quarter.compareTo(pace.firstRetry()) < 0 ? pace.firstRetry() : quarter;
        return ended.plus(pause.compareTo(LONGEST_PAUSE) < 0 ? pause : LONGEST_PAUSE);
    }
}
