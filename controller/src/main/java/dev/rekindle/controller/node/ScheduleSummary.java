package dev.rekindle.controller.node;

import dev.rekindle.api.Reason;
import dev.rekindle.api.schedule.ContinuousReport;
import dev.rekindle.api.schedule.CopyStanding;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.api.schedule.MissedRun;
import dev.rekindle.api.schedule.NodeStanding;
import dev.rekindle.api.schedule.ScheduledRun;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.controller.schedule.EtcdBackupScheduleStatusBuilder;
import dev.rekindle.controller.status.Conditions;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.StatusText;
import io.fabric8.kubernetes.api.model.Node;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the schedule's status from the entries of its nodes. Every agent does, so it needs no controller. */
record ScheduleSummary(EtcdBackupSchedule schedule, ApiState api, Instant now) {
    static final String CHECK_PODS = "check: kubectl -n " + ControlPlaneNames.NAMESPACE + " get pods -o wide";
    private static final Duration SILENCE_TIMEOUT = Duration.ofMinutes(5);
    private static final int MAX_ACTIVE = 32;

    /** Returns the status with one node's entry changed. */
    EtcdBackupScheduleStatus with(String node, UnaryOperator<NodeStanding> change) {
        EtcdBackupScheduleSpec spec = schedule.getSpec();
        List<NodeStanding> nodes = api.select(spec.template().source()).stream()
                .map(this::reported)
                .map(standing -> standing.name().equals(node) ? change.apply(standing) : withSilence(standing))
                .toList();
        Comparator<ScheduledRun> byTime = Comparator.comparing(ScheduledRun::scheduledTime);
        Optional<ScheduledRun> success =
                values(nodes, NodeStanding::lastSuccess).max(byTime);
        Optional<ScheduledRun> failure =
                values(nodes, NodeStanding::lastFailure).max(byTime);
        Optional<ScheduledRun> last =
                Stream.concat(success.stream(), failure.stream()).max(byTime);
        Verdict verdict = verdict(nodes);
        long generation = schedule.getMetadata().getGeneration();
        var builder = new Conditions(before().conditions(), generation, now);
        var conditions = new ArrayList<>(builder.forReason(verdict.reason(), verdict.message()));
        if (spec.continuous() != null) {
            conditions.add(NodeRecording.condition(builder, nodes, spec.suspend()));
        }
        return EtcdBackupScheduleStatusBuilder.builder()
                .observedGeneration(generation)
                .nodes(nodes.stream()
                        .map(each -> changeRecording(each, report -> NodeRecording.withActivity(report, List.of())))
                        .toList())
                .message(StatusText.truncate(verdict.message()))
                .conditions(conditions)
                .continuous(
                        NodeRecording.best(nodes).map(this::withKnownActivity).orElse(null))
                .lastSuccess(success.orElse(null))
                .lastFailure(failure.orElse(null))
                .lastRun(last.orElse(null))
                .lastScheduleTime(last.map(ScheduledRun::scheduledTime).orElse(null))
                .nextScheduleTime(values(nodes, NodeStanding::nextScheduleTime)
                        .min(Comparator.naturalOrder())
                        .orElse(null))
                .completed(values(nodes, NodeStanding::completed).reduce(0, Integer::sum))
                .missedRuns(values(nodes, NodeStanding::missedRuns).reduce(0L, Long::sum))
                .lastMissed(lastMissed(nodes))
                .active(api.backups().stream()
                        .filter(BackupList::isOpenRequest)
                        .map(backup -> backup.getMetadata().getName())
                        .limit(MAX_ACTIVE)
                        .toList())
                .copies(spec.template().copies().stream()
                        .map(name -> copies(name, nodes))
                        .toList())
                .build();
    }

    /** Only the entry that this agent has just written has its activity. */
    private ContinuousReport withKnownActivity(ContinuousReport report) {
        ContinuousReport known = before().continuous();
        return report.activity().isEmpty() && known != null
                ? NodeRecording.withActivity(report, known.activity())
                : report;
    }

    private static NodeStanding changeRecording(NodeStanding node, UnaryOperator<ContinuousReport> change) {
        ContinuousReport report = node.continuous();
        return report == null
                ? node
                : NodeStandingBuilder.builder(node)
                        .continuous(change.apply(report))
                        .build();
    }

    private @Nullable MissedRun lastMissed(List<NodeStanding> nodes) {
        for (NodeStanding node : nodes) {
            Long known = reported(node.name()).missedRuns();
            if (known != null && node.missedRuns() != null && node.missedRuns() > known) {
                return new MissedRun(
                        now.truncatedTo(ChronoUnit.SECONDS),
                        node.name() + " has missed " + (node.missedRuns() - known) + " runs up to this time");
            }
        }
        return before().lastMissed();
    }

    private EtcdBackupScheduleStatus before() {
        return Objects.requireNonNullElseGet(schedule.getStatus(), EtcdBackupScheduleStatusBuilder.builder()::build);
    }

    private NodeStanding reported(String node) {
        return before().nodes().stream()
                .filter(standing -> standing.name().equals(node))
                .findFirst()
                .orElseGet(NodeStandingBuilder.builder().name(node)::build);
    }

    private NodeStanding withSilence(NodeStanding standing) {
        Instant expectedSince = Stream.concat(
                        Stream.of(schedule.getMetadata()),
                        api.nodes().stream()
                                .map(Node::getMetadata)
                                .filter(node -> node.getName().equals(standing.name())))
                .map(metadata -> Instant.parse(metadata.getCreationTimestamp()))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        Instant since = Objects.requireNonNullElse(standing.reportTime(), expectedSince);
        String problem = "the node has not reported since " + since + "; " + CHECK_PODS;
        return since.plus(SILENCE_TIMEOUT).isBefore(now)
                ? NodeStandingBuilder.builder(
                                changeRecording(standing, report -> NodeRecording.stopped(report, problem)))
                        .problem(problem)
                        .build()
                : standing;
    }

    private record Verdict(Reason reason, String message) {}

    private Verdict verdict(List<NodeStanding> nodes) {
        Optional<ProblemException> defect = NodePlan.defect(schedule);
        if (defect.isPresent()) {
            return new Verdict(
                    defect.get().reason(), defect.get().userMessage() + "; the nodes keep their last schedule");
        }
        if (schedule.getSpec().suspend()) {
            return new Verdict(Reason.SUSPENDED, "suspended: no backups are taken until spec.suspend is false");
        }
        if (nodes.isEmpty()) {
            return new Verdict(
                    Reason.SCHEDULE_INVALID,
                    "source.controlPlane selects no node, so no backups are taken; correct its nodeSelector");
        }
        List<String> problems = nodes.stream()
                .filter(node -> node.problem() != null)
                .map(node -> node.name() + ": " + node.problem())
                .toList();
        if (!problems.isEmpty()) {
            return new Verdict(Reason.LAST_RUN_FAILED, String.join(". ", problems));
        }
        long backedUp = values(nodes, NodeStanding::lastSuccess).count();
        return new Verdict(
                backedUp == nodes.size() ? Reason.SCHEDULED : Reason.FIRST_BACKUPS_UNDER_WAY,
                backedUp + " of " + nodes.size() + " nodes have a verified backup");
    }

    private static CopyStanding copies(String destination, List<NodeStanding> nodes) {
        List<CopyStanding> all = nodes.stream()
                .flatMap(node -> node.copies().stream())
                .filter(copy -> copy.destination().equals(destination))
                .toList();
        return new CopyStanding(
                destination,
                values(all, CopyStanding::lastCopied)
                        .max(Comparator.naturalOrder())
                        .orElse(null),
                values(all, CopyStanding::missing).findFirst().orElse(null));
    }

    private static <T, V> Stream<V> values(List<T> items, Function<T, @Nullable V> field) {
        return items.stream().flatMap(item -> Stream.ofNullable(field.apply(item)));
    }
}
