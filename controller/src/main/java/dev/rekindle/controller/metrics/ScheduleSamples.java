package dev.rekindle.controller.metrics;

import dev.rekindle.api.Condition;
import dev.rekindle.api.backup.BackupTimings;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.Verification.Layer;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.policy.EtcdBackupPolicyStatus;
import dev.rekindle.api.schedule.ContinuousReport;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.controller.continuous.ContinuousReports;
import dev.rekindle.controller.etcd.EtcdSources;
import dev.rekindle.controller.schedule.ScheduleStatistics;
import dev.rekindle.controller.schedule.SpecTimetable.LongestInterval;
import dev.rekindle.controller.status.Conditions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Schedule and policy metrics: about twenty samples per schedule, regardless of its activity. */
final class ScheduleSamples {
    private static final double MILLIS = 1000;

    /** The layers that must pass for each verification level. */
    private static final Map<String, Set<Layer>> LEVELS = new TreeMap<>(Map.of(
            "object", Set.of(Layer.STORE, Layer.MANIFEST),
            "structure", Set.of(Layer.TRAILER, Layer.STRUCTURE),
            "logical", Set.of(Layer.HASH_KV)));

    private ScheduleSamples() {}

    static Stream<MetricSample> of(List<ScheduleStatistics> schedules, LongestInterval intervals) {
        return schedules.stream()
                .flatMap(facts -> Stream.of(
                        currentSamples(facts, intervals),
                        historySamples(facts),
                        NodeSamples.of(facts),
                        continuous(facts.schedule(), Instant.now())))
                .flatMap(samples -> samples);
    }

    private static Stream<MetricSample> currentSamples(ScheduleStatistics facts, LongestInterval intervals) {
        EtcdBackupScheduleSpec spec = facts.schedule().getSpec();
        List<String> labels = labels(facts.schedule());
        return Stream.of(
                        Stream.of(
                                MetricSample.of(Metric.SCHEDULE_ENABLED, labels, !spec.suspend()),
                                MetricSample.of(Metric.SCHEDULE_STALLED, labels, facts.isStalled()),
                                new MetricSample(Metric.SCHEDULE_BACKUPS, labels, facts.completed()),
                                new MetricSample(Metric.SCHEDULE_ACTIVE, labels, facts.active()),
                                new MetricSample(Metric.MEMBERS_DIFFERING, labels, facts.differingMembers()),
                                new MetricSample(Metric.GC_BLOCKED, labels, facts.blocked())),
                        intervals
                                .of(spec)
                                .map(gap -> new MetricSample(Metric.SCHEDULE_INTERVAL, labels, gap.toMillis() / MILLIS))
                                .stream(),
                        facts.next().map(time -> MetricSample.of(Metric.SCHEDULE_NEXT, labels, time)).stream(),
                        facts.newest().stream().flatMap(status -> newest(status, labels)))
                .flatMap(samples -> samples);
    }

    private static Stream<MetricSample> historySamples(ScheduleStatistics facts) {
        List<String> labels = labels(facts.schedule());
        return Stream.of(
                        Stream.of(
                                MetricSample.of(Metric.LAST_SUCCESS, labels, facts.lastSuccess()),
                                new MetricSample(Metric.MISSED, labels, facts.missed()),
                                MetricSample.of(Metric.LAST_MISSED, labels, facts.lastMissed()),
                                new MetricSample(Metric.GC_DELETED, labels, facts.removed())),
                        facts
                                .succeededLast()
                                .map(succeeded -> MetricSample.of(Metric.LAST_EXECUTION, labels, succeeded))
                                .stream(),
                        LEVELS.entrySet().stream()
                                .map(level -> MetricSample.of(
                                        Metric.LAST_VERIFIED,
                                        with(labels, level.getKey()),
                                        facts.lastVerified(level.getValue()))),
                        facts.schedule().getSpec().template().copies().stream()
                                .map(name -> MetricSample.of(
                                        Metric.LAST_COPIED, with(labels, name), facts.lastCopied(name))))
                .flatMap(samples -> samples);
    }

    private static Stream<MetricSample> continuous(EtcdBackupSchedule schedule, Instant now) {
        if (schedule.getSpec().continuous() == null) {
            return Stream.empty();
        }
        List<String> labels = labels(schedule);
        ContinuousReport report =
                schedule.getStatus() == null ? null : schedule.getStatus().continuous();
        return report == null
                ? Stream.of(MetricSample.of(Metric.CONTINUOUS_RECORDING, labels, false))
                : Stream.of(
                        MetricSample.of(Metric.CONTINUOUS_RECORDING, labels, report.recording()),
                        new MetricSample(
                                Metric.CONTINUOUS_LAG, labels, (double) ContinuousReports.lagSeconds(report, now)),
                        MetricSample.of(
                                Metric.CONTINUOUS_FIRST, labels, Optional.ofNullable(report.firstRestorableTime())),
                        MetricSample.of(
                                Metric.CONTINUOUS_LAST, labels, Optional.ofNullable(report.lastRestorableTime())),
                        new MetricSample(
                                Metric.CONTINUOUS_GAPS, labels, Objects.requireNonNullElse(report.gapCount(), 0)),
                        new MetricSample(
                                Metric.CONTINUOUS_BYTES,
                                labels,
                                Objects.requireNonNullElse(report.storedBytes(), 0L)
                                        .doubleValue()));
    }

    private static Stream<MetricSample> newest(EtcdBackupStatus status, List<String> labels) {
        Optional<SnapshotReport> snapshot = Optional.ofNullable(status.snapshot());
        return Stream.of(
                        snapshot.map(found -> new MetricSample(Metric.LAST_SIZE, labels, found.size())),
                        snapshot.map(found -> new MetricSample(Metric.LAST_REVISION, labels, found.revision())),
                        snapshot.map(SnapshotReport::liveKeys)
                                .map(keys -> new MetricSample(Metric.LAST_KEYS, labels, keys)),
                        Optional.ofNullable(status.timings())
                                .map(BackupTimings::totalMilliseconds)
                                .map(millis -> new MetricSample(Metric.LAST_DURATION, labels, millis / MILLIS)))
                .flatMap(Optional::stream);
    }

    static List<String> with(List<String> labels, String... further) {
        return Stream.concat(labels.stream(), Stream.of(further)).toList();
    }

    static List<String> labels(EtcdBackupSchedule schedule) {
        return List.of(
                schedule.getMetadata().getNamespace(),
                schedule.getMetadata().getName(),
                EtcdSources.name(schedule.getSpec().template().source()));
    }

    /** Returns the metrics of a policy. No other metric covers an etcd that has no schedule yet. */
    static Stream<MetricSample> ofPolicy(EtcdBackupPolicy policy) {
        boolean ready = Optional.ofNullable(policy.getStatus())
                .flatMap(status -> Conditions.active(status.conditions()))
                .filter(condition -> condition.type().equals(Condition.READY))
                .isPresent();
        return Stream.of(
                MetricSample.of(
                        Metric.POLICY_READY, List.of(policy.getMetadata().getName()), ready),
                count(policy, "backed-up", EtcdBackupPolicyStatus::backedUp),
                count(policy, "awaited", EtcdBackupPolicyStatus::awaited),
                count(policy, "opted-out", EtcdBackupPolicyStatus::optedOut),
                count(policy, "troubled", EtcdBackupPolicyStatus::troubled));
    }

    private static MetricSample count(
            EtcdBackupPolicy policy, String state, Function<EtcdBackupPolicyStatus, @Nullable Integer> of) {
        return new MetricSample(
                Metric.POLICY_ETCDS,
                List.of(policy.getMetadata().getName(), state),
                Optional.ofNullable(policy.getStatus()).map(of).orElse(0));
    }
}
