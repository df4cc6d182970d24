package dev.rekindle.controller.continuous;

import dev.rekindle.api.Condition;
import dev.rekindle.api.ConditionStatus;
import dev.rekindle.api.Reason;
import dev.rekindle.api.schedule.ContinuousReport;
import dev.rekindle.backup.recorder.LogStatus;
import dev.rekindle.controller.status.Conditions;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.log.RestoreWindow.Range;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns a recorder's state into {@code status.continuous} and its condition, for the controller and the node agent. */
public final class ContinuousReports {
    /** A report is renewed this often even if nothing happens, so an older one means that its writer is gone. */
    public static final Duration QUIET_INTERVAL = Duration.ofMinutes(5);

    private static final Duration BUSY_INTERVAL = Duration.ofSeconds(20);
    private static final int MAX_GAPS = 16;
    private static final int MAX_MINUTES = 90;

    private ContinuousReports() {}

    /** Returns the report for a state that was observed at this time. */
    public static ContinuousReport of(LogStatus status, String window, Instant observed) {
        RestoreWindow stored = status.window();
        return new ContinuousReport(
                status.recording(),
                status.problem().map(StatusText::truncate).orElse(null),
                seconds(observed),
                window,
                stored.firstChecked().or(() -> stored.last().map(Range::to)).orElse(null),
                stored.last().map(Range::to).orElse(null),
                stored.last().map(Range::lastRevision).orElse(null),
                status.checkpointRevision().stream().boxed().findFirst().orElse(null),
                status.safeUntil()
                        .map(safe ->
                                Math.max(0, Duration.between(safe, observed).toSeconds()))
                        .orElse(null),
                stored.bytes(),
                stored.gaps().size(),
                last(stored.gaps(), MAX_GAPS)
                        .map(gap -> new ContinuousReport.Gap(
                                seconds(gap.from()), seconds(gap.to()), StatusText.truncate(gap.cause())))
                        .toList(),
                last(status.activity(), MAX_MINUTES)
                        .map(one ->
                                new ContinuousReport.Minute(one.time(), one.changes(), one.deletions(), one.before()))
                        .toList());
    }

    /** Returns the report of a log that nobody records. It keeps what an earlier report knew of the store. */
    public static ContinuousReport stopped(
            @Nullable ContinuousReport earlier, String problem, String window, Instant now) {
        ContinuousReport known = earlier == null ? of(RestoreWindow.EMPTY, window, now) : earlier;
        return new ContinuousReport(
                false,
                StatusText.truncate(problem),
                seconds(now),
                window,
                known.firstRestorableTime(),
                known.lastRestorableTime(),
                known.lastRevision(),
                known.checkpointRevision(),
                known.lagSeconds() == null
                        ? null
                        : known.lagSeconds() + Math.max(0, age(known, now).toSeconds()),
                known.storedBytes(),
                known.gapCount(),
                known.gaps(),
                known.activity());
    }

    static ContinuousReport of(RestoreWindow stored, String window, Instant now) {
        return of(
                new LogStatus(false, Optional.empty(), Optional.empty(), stored, OptionalLong.empty(), List.of()),
                window,
                now);
    }

    /** Returns the condition {@code Recording}. */
    public static Condition condition(ContinuousReport report, Conditions conditions) {
        return report.recording()
                ? conditions.condition(
                        ContinuousReport.CONDITION, ConditionStatus.TRUE, Reason.RUNNING, "every change is recorded")
                : conditions.condition(
                        ContinuousReport.CONDITION,
                        ConditionStatus.FALSE,
                        Reason.RETRYING,
                        Objects.requireNonNullElse(report.problem(), "the recording is starting"));
    }

    /** Returns whether to replace a report: at once for another state, soon while etcd changes or the log lags, otherwise rarely. */
    public static boolean isDue(@Nullable ContinuousReport written, ContinuousReport next, Instant now) {
        if (written == null
                || written.recording() != next.recording()
                || !Objects.equals(written.window(), next.window())
                || !Objects.equals(written.gapCount(), next.gapCount())) {
            return true;
        }
        boolean busy = !Objects.equals(written.lastRevision(), next.lastRevision())
                || !Objects.equals(written.firstRestorableTime(), next.firstRestorableTime())
                || !Objects.equals(written.problem(), next.problem())
                || lags(written)
                || lags(next);
        return age(written, now).abs().compareTo(busy ? BUSY_INTERVAL : QUIET_INTERVAL) >= 0;
    }

    /** Returns the lag in seconds. It includes the report's age if nothing is recorded or the next report is overdue. */
    public static long lagSeconds(ContinuousReport report, Instant now) {
        Duration age = age(report, now);
        boolean isCurrent = report.recording() && age.compareTo(QUIET_INTERVAL.plusMinutes(1)) < 0;
        return Objects.requireNonNullElse(report.lagSeconds(), 0L) + (isCurrent ? 0 : Math.max(0, age.toSeconds()));
    }

    /** Replaces what a report says of the store. */
    static ContinuousReport withStored(ContinuousReport report, RestoreWindow stored) {
        ContinuousReport listed = of(stored, "", Instant.EPOCH);
        return new ContinuousReport(
                report.recording(),
                report.problem(),
                report.reportTime(),
                report.window(),
                listed.firstRestorableTime(),
                listed.lastRestorableTime(),
                listed.lastRevision(),
                report.checkpointRevision(),
                report.lagSeconds(),
                listed.storedBytes(),
                listed.gapCount(),
                listed.gaps(),
                report.activity());
    }

    private static boolean lags(ContinuousReport report) {
        return report.recording() && Objects.requireNonNullElse(report.lagSeconds(), 0L) > BUSY_INTERVAL.toSeconds();
    }

    private static Duration age(ContinuousReport report, Instant now) {
        return Duration.between(Objects.requireNonNullElse(report.reportTime(), Instant.EPOCH), now);
    }

    private static <T> Stream<T> last(List<T> all, int count) {
        return all.stream().skip(Math.max(0, all.size() - count));
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
