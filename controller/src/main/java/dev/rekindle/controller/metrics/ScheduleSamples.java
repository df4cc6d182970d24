package dev.rekindle.controller.metrics;

import dev.rekindle.api.Condition;
import dev.rekindle.api.backup.BackupTimings;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.Verification.Layer;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.policy.EtcdBackupPolicyStatus;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.controller.etcd.EtcdSources;
import dev.rekindle.controller.schedule.ScheduleFacts;
import dev.rekindle.controller.schedule.SpecTimetable.LongestInterval;
import dev.rekindle.controller.status.Conditions;
import java.util.List;
import java.util.Map;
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

    static Stream<Sample> of(List<ScheduleFacts> schedules, LongestInterval intervals) {
        return schedules.stream().flatMap(facts -> Stream.concat(now(facts, intervals), soFar(facts)));
    }

    private static Stream<Sample> now(ScheduleFacts facts, LongestInterval intervals) {
        EtcdBackupScheduleSpec spec = facts.schedule().getSpec();
        List<String> labels = labels(facts);
        return Stream.of(
                        Stream.of(
                                Sample.of(Metric.SCHEDULE_ENABLED, labels, !spec.suspend()),
                                Sample.of(Metric.SCHEDULE_STALLED, labels, facts.isStalled()),
                                new Sample(Metric.SCHEDULE_BACKUPS, labels, facts.completed()),
                                new Sample(Metric.SCHEDULE_ACTIVE, labels, facts.active()),
                                new Sample(Metric.MEMBERS_DIFFERING, labels, facts.differingMembers()),
                                new Sample(Metric.GC_BLOCKED, labels, facts.blocked())),
                        intervals
                                .of(spec)
                                .map(gap -> new Sample(Metric.SCHEDULE_INTERVAL, labels, gap.toMillis() / MILLIS))
                                .stream(),
                        facts.next().map(time -> Sample.of(Metric.SCHEDULE_NEXT, labels, time)).stream(),
                        facts.newest().stream().flatMap(status -> newest(status, labels)))
                .flatMap(samples -> samples);
    }

    private static Stream<Sample> soFar(ScheduleFacts facts) {
        List<String> labels = labels(facts);
        return Stream.of(
                        Stream.of(
                                Sample.of(Metric.LAST_SUCCESS, labels, facts.lastSuccess()),
                                new Sample(Metric.MISSED, labels, facts.missed()),
                                Sample.of(Metric.LAST_MISSED, labels, facts.lastMissed()),
                                new Sample(Metric.GC_DELETED, labels, facts.removed())),
                        facts.succeededLast().map(well -> Sample.of(Metric.LAST_EXECUTION, labels, well)).stream(),
                        LEVELS.entrySet().stream()
                                .map(level -> Sample.of(
                                        Metric.LAST_VERIFIED,
                                        with(labels, level.getKey()),
                                        facts.lastProved(level.getValue()))),
                        facts.schedule().getSpec().template().copies().stream()
                                .map(name -> Sample.of(Metric.LAST_COPIED, with(labels, name), facts.lastCopied(name))))
                .flatMap(samples -> samples);
    }

    private static Stream<Sample> newest(EtcdBackupStatus status, List<String> labels) {
        Optional<SnapshotReport> snapshot = Optional.ofNullable(status.snapshot());
        return Stream.of(
                        snapshot.map(found -> new Sample(Metric.LAST_SIZE, labels, found.size())),
                        snapshot.map(found -> new Sample(Metric.LAST_REVISION, labels, found.revision())),
                        snapshot.map(SnapshotReport::liveKeys).map(keys -> new Sample(Metric.LAST_KEYS, labels, keys)),
                        Optional.ofNullable(status.timings())
                                .map(BackupTimings::totalMilliseconds)
                                .map(millis -> new Sample(Metric.LAST_DURATION, labels, millis / MILLIS)))
                .flatMap(Optional::stream);
    }

    private static List<String> with(List<String> labels, String further) {
        return Stream.concat(labels.stream(), Stream.of(further)).toList();
    }

    private static List<String> labels(ScheduleFacts facts) {
        return List.of(
                facts.schedule().getMetadata().getNamespace(),
                facts.schedule().getMetadata().getName(),
                EtcdSources.name(facts.schedule().getSpec().template().source()));
    }

    /** Returns the metrics of a policy. No other metric covers an etcd that has no schedule yet. */
    static Stream<Sample> ofPolicy(EtcdBackupPolicy policy) {
        boolean ready = Optional.ofNullable(policy.getStatus())
                .flatMap(status -> Conditions.holding(status.conditions()))
                .filter(condition -> condition.type().equals(Condition.READY))
                .isPresent();
        return Stream.of(
                Sample.of(Metric.POLICY_READY, List.of(policy.getMetadata().getName()), ready),
                count(policy, "backed-up", EtcdBackupPolicyStatus::backedUp),
                count(policy, "awaited", EtcdBackupPolicyStatus::awaited),
                count(policy, "opted-out", EtcdBackupPolicyStatus::optedOut),
                count(policy, "troubled", EtcdBackupPolicyStatus::troubled));
    }

    private static Sample count(
            EtcdBackupPolicy policy, String standing, Function<EtcdBackupPolicyStatus, @Nullable Integer> of) {
        return new Sample(
                Metric.POLICY_ETCDS,
                List.of(policy.getMetadata().getName(), standing),
                Optional.ofNullable(policy.getStatus()).map(of).orElse(0));
    }
}
