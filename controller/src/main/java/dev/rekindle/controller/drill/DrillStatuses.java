package dev.rekindle.controller.drill;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.rekindle.api.Condition;
import dev.rekindle.api.Reason;
import dev.rekindle.api.drill.DrillResult;
import dev.rekindle.api.drill.DrillRun;
import dev.rekindle.api.drill.EtcdRestoreDrill;
import dev.rekindle.api.drill.EtcdRestoreDrillStatus;
import dev.rekindle.api.drill.EtcdRestoreDrillStatus.PastRun;
import dev.rekindle.controller.restore.state.EtcdRestoreDrillStatusBuilder;
import dev.rekindle.controller.status.Conditions;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.StatusText;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Objects;

/** Computes the next status of a drill. Does no I/O. */
record DrillStatuses(EtcdRestoreDrill drill, Instant now) {
    private static final int MAX_HISTORY = 40;

    static EtcdRestoreDrillStatus of(EtcdRestoreDrill drill) {
        return Objects.requireNonNullElseGet(drill.getStatus(), EtcdRestoreDrillStatusBuilder.builder()::build);
    }

    static boolean isActive(EtcdRestoreDrill drill) {
        return of(drill).active() != null;
    }

    static boolean isCurrent(EtcdRestoreDrill drill) {
        return drill.getMetadata().getGeneration().equals(of(drill).observedGeneration());
    }

    /** Returns the status between runs. */
    EtcdRestoreDrillStatus idle() {
        Instant due;
        try {
            due = DrillQueue.due(drill, now).orElse(null);
        } catch (ProblemException e) {
            return with(Condition.STALLED, e.reason(), e.userMessage())
                    .nextScheduleTime(null)
                    .build();
        }
        DrillRun last = of(drill).lastRun();
        boolean suspended = drill.getSpec().suspend();
        EtcdRestoreDrillStatusBuilder status;
        if (last != null) {
            status = with(
                    last.result() == DrillResult.PASSED ? Condition.READY : Condition.STALLED,
                    requireNonNullElse(last.reason(), Reason.COMPLETED.toString()),
                    (suspended ? "suspended; " : "") + last.message());
        } else if (suspended) {
            status = with(
                    Condition.RECONCILING, Reason.SUSPENDED, "suspended before its first run; set spec.suspend: false");
        } else {
            status = with(Condition.RECONCILING, Reason.QUEUED, "waiting for its turn: one drill runs at a time");
        }
        return status.nextScheduleTime(due).build();
    }

    /** A drill whose last run passed stays ready during the next. */
    EtcdRestoreDrillStatusBuilder running(String message) {
        DrillRun last = of(drill).lastRun();
        return with(
                        last != null && last.result() == DrillResult.PASSED ? Condition.READY : Condition.RECONCILING,
                        Reason.RUNNING,
                        message)
                .nextScheduleTime(null);
    }

    /** Takes a {@link Reason}, a {@link dev.rekindle.api.drill.DrillReason} or the code of either. */
    EtcdRestoreDrillStatusBuilder with(String condition, Object reason, String message) {
        long generation = drill.getMetadata().getGeneration();
        String text = StatusText.truncate(message);
        return EtcdRestoreDrillStatusBuilder.builder(of(drill))
                .observedGeneration(generation)
                .message(text)
                .conditions(
                        new Conditions(of(drill).conditions(), generation, now).of(condition, reason.toString(), text));
    }

    /** Counts a run that has ended. */
    EtcdRestoreDrillStatus finished(DrillRun run) {
        var status = EtcdRestoreDrillStatusBuilder.builder(of(drill))
                .active(null)
                .pinned(null)
                .lastRun(run);
        if (run.result() == DrillResult.PASSED) {
            var past = new PastRun(requireNonNull(run.completionTime()), requireNonNull(run.recoveryMilliseconds()));
            var history = new ArrayList<>(of(drill).history());
            if (history.isEmpty()
                    || !history.getLast()
                            .time()
                            .truncatedTo(ChronoUnit.DAYS)
                            .equals(past.time().truncatedTo(ChronoUnit.DAYS))) {
                history.add(past);
            }
            status.lastSuccess(run)
                    .passed(requireNonNullElse(status.passed(), 0L) + 1)
                    .history(history.subList(Math.max(0, history.size() - MAX_HISTORY), history.size()))
                    .backIn(seconds(Math.ceilDiv(past.recoveryMilliseconds(), 1000)))
                    .atRisk(run.dataAtRiskSeconds() == null ? null : seconds(run.dataAtRiskSeconds()));
        } else {
            status.failed(requireNonNullElse(status.failed(), 0L) + 1);
        }
        return new DrillStatuses(copy(drill, status.build()), now).idle();
    }

    static EtcdRestoreDrill copy(EtcdRestoreDrill drill, EtcdRestoreDrillStatus status) {
        var copy = new EtcdRestoreDrill();
        copy.setMetadata(drill.getMetadata());
        copy.setSpec(drill.getSpec());
        copy.setStatus(status);
        return copy;
    }

    /** Gives {@code 41s} or {@code 3h5m}. It rounds up, since both figures are upper bounds. */
    private static String seconds(long seconds) {
        Duration rounded = seconds < 3600 ? Duration.ofSeconds(seconds) : Duration.ofMinutes(Math.ceilDiv(seconds, 60));
        return rounded.toString().substring(2).toLowerCase(Locale.ROOT);
    }
}
