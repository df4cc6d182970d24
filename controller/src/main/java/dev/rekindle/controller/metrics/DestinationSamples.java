package dev.rekindle.controller.metrics;

import dev.rekindle.api.Condition;
import dev.rekindle.api.ConditionStatus;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.CopyReport;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.destination.DiscoveryReport;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus.Finding;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Destination metrics, from the last probe and from EtcdBackup statuses. No store is contacted. */
final class DestinationSamples {
    private static final double MILLIS = 1000;
    private static final double WARNED = 0.5;

    private static final Set<BackupPhase> COPY_PHASES = Collections.unmodifiableSet(EnumSet.of(
            BackupPhase.PENDING, BackupPhase.RUNNING, BackupPhase.RETRYING, BackupPhase.COMPLETED, BackupPhase.FAILED));

    private DestinationSamples() {}

    static Stream<MetricSample> of(List<EtcdBackupDestination> destinations, List<EtcdBackup> backups) {
        Map<String, List<Stored>> stored = backups.stream()
                .filter(backup -> backup.getStatus() != null)
                .flatMap(Stored::of)
                .collect(Collectors.groupingBy(one -> one.object().destination()));
        Map<String, List<CopyReport>> copies = backups.stream()
                .flatMap(backup -> Optional.ofNullable(backup.getStatus()).stream())
                .flatMap(status -> status.copies().stream())
                .collect(Collectors.groupingBy(CopyReport::destination));
        return destinations.stream().flatMap(destination -> {
            String name = destination.getMetadata().getName();
            return Stream.of(
                            probeSamples(destination, name),
                            discoverySamples(destination, name),
                            storageSamples(stored.getOrDefault(name, List.of()), name),
                            byNamespace(stored.getOrDefault(name, List.of()), name),
                            copySamples(copies.getOrDefault(name, List.of()), name))
                    .flatMap(samples -> samples);
        });
    }

    /** A stored backup or copy, with the completion time of the backup. */
    private record Stored(String namespace, StoredObjectReport object, Optional<Instant> time) {
        static Stream<Stored> of(EtcdBackup backup) {
            EtcdBackupStatus status = backup.getStatus();
            Optional<Instant> time = Optional.ofNullable(status.completionTime());
            return Stream.concat(
                            // A node's disk is no destination, even if one has its name.
                            Optional.ofNullable(status.object())
                                    .filter(_ -> backup.getSpec().source().controlPlane() == null)
                                    .stream(),
                            status.copies().stream().flatMap(copy -> Optional.ofNullable(copy.object()).stream()))
                    .map(object -> new Stored(backup.getMetadata().getNamespace(), object, time));
        }
    }

    private static Stream<MetricSample> probeSamples(EtcdBackupDestination destination, String name) {
        Optional<EtcdBackupDestinationStatus> status = Optional.ofNullable(destination.getStatus());
        List<String> labels = List.of(name);
        boolean ready = status.stream()
                .flatMap(found -> found.conditions().stream())
                .anyMatch(condition ->
                        condition.type().equals(Condition.READY) && condition.status() == ConditionStatus.TRUE);
        Instant last = status.map(EtcdBackupDestinationStatus::lastProbeTime).orElseGet(() -> created(destination));
        return Stream.of(
                        Stream.of(
                                MetricSample.of(Metric.DESTINATION_AVAILABLE, labels, ready),
                                MetricSample.of(Metric.DESTINATION_PROBED, labels, last)),
                        status
                                .map(EtcdBackupDestinationStatus::clockSkewMilliseconds)
                                .map(skew -> new MetricSample(Metric.DESTINATION_SKEW, labels, skew / MILLIS))
                                .stream(),
                        status.stream()
                                .flatMap(found -> found.findings().stream())
                                .flatMap(finding -> check(finding, name)))
                .flatMap(samples -> samples);
    }

    private static Stream<MetricSample> discoverySamples(EtcdBackupDestination destination, String name) {
        if (destination.getSpec().discovery() == null) {
            return Stream.empty();
        }
        Optional<DiscoveryReport> report =
                Optional.ofNullable(destination.getStatus()).map(EtcdBackupDestinationStatus::discovery);
        List<String> labels = List.of(name);
        return Stream.of(
                MetricSample.of(
                        Metric.DISCOVERY_COMPLETED,
                        labels,
                        report.map(DiscoveryReport::lastRunTime).orElseGet(() -> created(destination))),
                MetricSample.of(Metric.DISCOVERY_FAILED, labels, report.map(DiscoveryReport::lastFailureTime)));
    }

    private static Instant created(EtcdBackupDestination destination) {
        return Instant.parse(destination.getMetadata().getCreationTimestamp());
    }

    private static Stream<MetricSample> check(Finding finding, String name) {
        List<String> labels = List.of(name, finding.check());
        return switch (finding.verdict()) {
            case GOOD -> Stream.of(new MetricSample(Metric.DESTINATION_CHECK, labels, 1));
            case WARNING -> Stream.of(new MetricSample(Metric.DESTINATION_CHECK, labels, WARNED));
            case BAD -> Stream.of(new MetricSample(Metric.DESTINATION_CHECK, labels, 0));
            case UNKNOWN -> Stream.empty();
        };
    }

    private static Stream<MetricSample> storageSamples(List<Stored> stored, String name) {
        List<String> labels = List.of(name);
        long bytes = stored.stream().mapToLong(one -> one.object().size()).sum();
        return Stream.concat(
                Stream.of(
                        new MetricSample(Metric.OBJECTS, labels, stored.size()),
                        new MetricSample(Metric.STORED_BYTES, labels, bytes)),
                stored.stream()
                        .flatMap(one -> one.time().stream())
                        .min(Instant::compareTo)
                        .map(time -> MetricSample.of(Metric.OLDEST, labels, time))
                        .stream());
    }

    private static Stream<MetricSample> byNamespace(List<Stored> stored, String name) {
        return stored.stream()
                .collect(Collectors.groupingBy(
                        Stored::namespace,
                        Collectors.summingLong(one -> one.object().size())))
                .entrySet()
                .stream()
                .map(sum -> new MetricSample(
                        Metric.NAMESPACE_BYTES,
                        List.of(name, sum.getKey()),
                        sum.getValue().doubleValue()));
    }

    private static Stream<MetricSample> copySamples(List<CopyReport> copies, String name) {
        return COPY_PHASES.stream()
                .map(phase -> new MetricSample(
                        Metric.COPIES,
                        List.of(name, MetricSample.labelValue(phase)),
                        copies.stream().filter(copy -> copy.phase() == phase).count()));
    }
}
