package dev.rekindle.controller.metrics;

import dev.rekindle.api.backup.BackupTimings;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.NodeReport;
import dev.rekindle.api.schedule.NodeStanding;
import dev.rekindle.api.schedule.ScheduledRun;
import dev.rekindle.controller.schedule.ScheduleStatistics;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The metrics of each node that runs the control plane's schedule. A silent node keeps its last values. */
final class NodeSamples {
    private NodeSamples() {}

    static Stream<MetricSample> of(ScheduleStatistics facts) {
        // A name that the status repeats would fail the whole scrape.
        return facts.nodes().stream()
                .collect(Collectors.toMap(NodeStanding::name, node -> node, (first, _) -> first))
                .values()
                .stream()
                .flatMap(node -> of(facts, node));
    }

    private static Stream<MetricSample> of(ScheduleStatistics facts, NodeStanding node) {
        List<String> labels = ScheduleSamples.with(ScheduleSamples.labels(facts.schedule()), node.name());
        Optional<EtcdBackupStatus> newest = facts.newestOn(node.name());
        Instant success = Optional.ofNullable(node.lastSuccess())
                .map(ScheduledRun::completionTime)
                .orElseGet(facts::created);
        Stream<MetricSample> always = Stream.of(
                MetricSample.of(
                        Metric.NODE_REPORTED, labels, Objects.requireNonNullElseGet(node.reportTime(), facts::created)),
                MetricSample.of(Metric.NODE_PROBLEM, labels, node.problem() != null),
                MetricSample.of(Metric.NODE_LAST_SUCCESS, labels, success),
                new MetricSample(Metric.NODE_BACKUPS, labels, Objects.requireNonNullElse(node.completed(), 0)),
                new MetricSample(Metric.NODE_FAILURES, labels, Objects.requireNonNullElse(node.failures(), 0L)),
                new MetricSample(Metric.NODE_MISSED, labels, Objects.requireNonNullElse(node.missedRuns(), 0L)));
        Stream<MetricSample> ifKnown = Stream.of(
                        Optional.ofNullable(node.freeBytes())
                                .map(bytes -> new MetricSample(Metric.NODE_FREE, labels, bytes)),
                        newest.map(EtcdBackupStatus::snapshot)
                                .map(snapshot -> new MetricSample(Metric.NODE_LAST_SIZE, labels, snapshot.size())),
                        newest.map(EtcdBackupStatus::timings)
                                .map(BackupTimings::totalMilliseconds)
                                .map(millis -> new MetricSample(Metric.NODE_LAST_DURATION, labels, millis / 1000.0)),
                        newest.map(EtcdBackupStatus::node)
                                .map(NodeReport::certificatesExpire)
                                .map(time -> MetricSample.of(Metric.NODE_CERTIFICATES, labels, time)))
                .flatMap(Optional::stream);
        Stream<MetricSample> copies = facts.schedule().getSpec().template().copies().stream()
                .map(name -> MetricSample.of(
                        Metric.NODE_LAST_COPIED,
                        ScheduleSamples.with(labels, name),
                        ScheduleStatistics.lastCopied(node, name).orElseGet(facts::created)));
        return Stream.of(always, ifKnown, copies).flatMap(samples -> samples);
    }
}
