package dev.rekindle.controller.metrics;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.UndoReport;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts of backups and restores by phase, and the result of the latest restore of each target. */
final class RunSamples {

    private RunSamples() {}

    static Stream<MetricSample> of(List<EtcdBackup> backups, List<EtcdRestore> restores) {
        return Stream.of(
                        phases(Metric.BACKUPS, BackupPhase.values(), backups, RunSamples::phase),
                        phases(Metric.RESTORES, RestorePhase.values(), restores, RunSamples::phase),
                        targets(restores))
                .flatMap(samples -> samples);
    }

    static BackupPhase phase(EtcdBackup backup) {
        return backup.getStatus() == null || backup.getStatus().phase() == null
                ? BackupPhase.PENDING
                : backup.getStatus().phase();
    }

    private static RestorePhase phase(EtcdRestore restore) {
        return restore.getStatus() == null || restore.getStatus().phase() == null
                ? RestorePhase.PENDING
                : restore.getStatus().phase();
    }

    private static <R, P extends Enum<P>> Stream<MetricSample> phases(
            Metric metric, P[] phases, List<R> resources, Function<R, P> phase) {
        Map<P, Long> counts = resources.stream().collect(Collectors.groupingBy(phase, Collectors.counting()));
        return Arrays.stream(phases)
                .map(one ->
                        new MetricSample(metric, List.of(MetricSample.labelValue(one)), counts.getOrDefault(one, 0L)));
    }

    private static Stream<MetricSample> targets(List<EtcdRestore> restores) {
        Map<List<String>, List<EtcdRestore>> byTarget = restores.stream()
                .filter(restore -> !restore.getSpec().dryRun())
                .filter(restore ->
                        restore.getStatus() != null && restore.getStatus().target() != null)
                .collect(Collectors.groupingBy(restore -> List.of(
                        restore.getMetadata().getNamespace(),
                        Objects.requireNonNull(restore.getStatus().target()))));
        return byTarget.entrySet().stream().flatMap(target -> target(target.getKey(), target.getValue()));
    }

    private static Stream<MetricSample> target(List<String> labels, List<EtcdRestore> restores) {
        Stream<MetricSample> last = restores.stream()
                .map(EtcdRestore::getStatus)
                .filter(status -> Boolean.TRUE.equals(status.terminal()) && status.completionTime() != null)
                .filter(status -> status.phase() != RestorePhase.CANCELLED)
                // Like a cancel, an undo that succeeded is what the user asked for.
                .filter(status -> status.phase() != RestorePhase.ROLLED_BACK
                        || undoTime(status).isEmpty())
                .max(Comparator.comparing(status -> Objects.requireNonNull(status.completionTime())))
                .stream()
                .flatMap(status -> Stream.of(
                        MetricSample.of(Metric.RESTORE_STATUS, labels, status.phase() == RestorePhase.COMPLETED),
                        MetricSample.of(Metric.RESTORE_TIME, labels, Objects.requireNonNull(status.completionTime()))));
        Stream<MetricSample> running = restores.stream()
                .map(EtcdRestore::getStatus)
                .filter(RunSamples::holdsLock)
                .flatMap(status -> undoTime(status).or(() -> Optional.ofNullable(status.startTime())).stream())
                .min(Instant::compareTo)
                .map(time -> MetricSample.of(Metric.RESTORE_RUNNING, labels, time))
                .stream();
        return Stream.concat(last, running);
    }

    private static Optional<Instant> undoTime(EtcdRestoreStatus status) {
        return Optional.ofNullable(status.undo()).map(UndoReport::requestTime);
    }

    private static boolean holdsLock(EtcdRestoreStatus status) {
        return !Boolean.TRUE.equals(status.terminal())
                && (status.phase() == RestorePhase.RESTORING
                        || status.phase() == RestorePhase.PROVING
                        || status.phase() == RestorePhase.ROLLING_BACK);
    }
}
