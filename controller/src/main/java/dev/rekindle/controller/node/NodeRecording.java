package dev.rekindle.controller.node;

import dev.rekindle.api.Condition;
import dev.rekindle.api.ConditionStatus;
import dev.rekindle.api.Reason;
import dev.rekindle.api.schedule.ContinuousReport;
import dev.rekindle.api.schedule.NodeStanding;
import dev.rekindle.backup.keep.KeepReport;
import dev.rekindle.controller.continuous.ContinuousReports;
import dev.rekindle.controller.status.Conditions;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports the continuous backup of one node, and of the schedule. */
@RecordBuilder.Include(ContinuousReport.class)
@RecordBuilder.Options(enableWither = false)
final class NodeRecording {
    private static final Duration REPORT_TIMEOUT = Duration.ofMinutes(1);

    private NodeRecording() {}

    /** Returns what {@code keep} has reported. A {@code keep} that has died or cannot write does not count as recording. */
    static Optional<ContinuousReport> of(KeepReport keep, String window, Instant now) {
        Instant time = keep.continuousTime().orElse(now);
        return keep.continuous()
                .map(status -> status.recording() && time.plus(REPORT_TIMEOUT).isBefore(now)
                        ? stopped(
                                ContinuousReports.of(status, window, now),
                                "the recorder has not reported since " + time.truncatedTo(ChronoUnit.SECONDS)
                                        + "; check the node's disk, and the log of its container keep")
                        : ContinuousReports.of(status, window, time));
    }

    static ContinuousReport stopped(ContinuousReport report, String why) {
        return ContinuousReportBuilder.builder(report)
                .recording(false)
                .problem(why)
                .build();
    }

    static ContinuousReport withActivity(ContinuousReport report, List<ContinuousReport.Minute> activity) {
        return ContinuousReportBuilder.builder(report).activity(activity).build();
    }

    /** Returns the fields whose change is reported at once. The others change all the time. */
    static List<?> state(@Nullable ContinuousReport report) {
        return report == null
                ? List.of()
                : List.of(
                        report.recording(),
                        Optional.ofNullable(report.window()),
                        Optional.ofNullable(report.gapCount()));
    }

    /** Returns the report of the recording node with the fewest gaps and the longest reach, or else the one with the newest changes. */
    static Optional<ContinuousReport> best(List<NodeStanding> nodes) {
        List<ContinuousReport> reports = nodes.stream()
                .flatMap(node -> Stream.ofNullable(node.continuous()))
                .toList();
        return reports.stream()
                .filter(ContinuousReport::recording)
                .min(Comparator.comparingInt(
                                (ContinuousReport report) -> report.gaps().size())
                        .thenComparing(report -> Objects.requireNonNullElse(report.firstRestorableTime(), Instant.MAX)))
                .or(() -> reports.stream()
                        .max(Comparator.comparing(
                                report -> Objects.requireNonNullElse(report.lastRestorableTime(), Instant.MIN))));
    }

    /** One node is enough, because each records the whole cluster's changes. */
    static Condition condition(Conditions conditions, List<NodeStanding> nodes, boolean isSuspended) {
        int recording = 0;
        var problems = new StringBuilder();
        for (NodeStanding node : nodes) {
            ContinuousReport report = node.continuous();
            if (report != null && report.recording()) {
                recording++;
            } else if (report != null && report.problem() != null) {
                problems.append(". ").append(node.name()).append(": ").append(report.problem());
            }
        }
        String message = recording + " of " + nodes.size() + " nodes record changes" + problems;
        return recording > 0
                ? conditions.condition(ContinuousReport.CONDITION, ConditionStatus.TRUE, Reason.RUNNING, message)
                : conditions.condition(
                        ContinuousReport.CONDITION,
                        ConditionStatus.FALSE,
                        isSuspended ? Reason.SUSPENDED : Reason.RETRYING,
                        message);
    }
}
