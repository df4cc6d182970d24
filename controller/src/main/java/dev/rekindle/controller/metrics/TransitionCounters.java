package dev.rekindle.controller.metrics;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupAttempt;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.BackupTimings;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoreTimings;
import dev.rekindle.controller.schedule.ScheduleStatistics;
import dev.rekindle.controller.status.Conditions;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts run outcomes and step durations, which resources do not keep for long. It observes status updates, so it
 * misses changes while no controller runs. Thread-safe.
 */
final class TransitionCounters {
    private static final String SUCCESS = "success";
    private static final String FAILURE = "failure";

    private final Map<SeriesKey, LongAdder> counts = new ConcurrentHashMap<>();
    private final Map<SeriesKey, DurationHistogram> durations = new ConcurrentHashMap<>();

    record SeriesKey(Metric metric, List<String> labels) {}

    /** Initializes the series of all reasons and steps to 0. */
    TransitionCounters() {
        Arrays.stream(Reason.values())
                .filter(reason -> switch (reason.meaning()) {
                    case RETRIED, FAILURE -> true;
                    case PROGRESS, SUCCESS -> false;
                })
                .forEach(reason -> {
                    count(Metric.ATTEMPTS_FAILED, reason.toString());
                    count(Metric.RESTORES_FAILED, reason.toString());
                });
        steps((BackupTimings) null).keySet().forEach(step -> took(Metric.BACKUP_DURATION, step));
        steps((RestoreTimings) null).keySet().forEach(step -> took(Metric.RESTORE_DURATION, step));
    }

    /** Counts a backup's transition. Ignores discovered backups and a node's old ones, which ran earlier. */
    void onUpdate(EtcdBackup before, EtcdBackup after) {
        Optional<EtcdBackupStatus> now = Optional.ofNullable(after.getStatus());
        if (now.map(EtcdBackupStatus::discovered).isPresent() || ScheduleStatistics.listsOldBackup(before, after)) {
            return;
        }
        Set<Integer> known = failedAttempts(Optional.ofNullable(before.getStatus()))
                .map(BackupAttempt::number)
                .collect(Collectors.toSet());
        failedAttempts(now)
                .filter(attempt -> !known.contains(attempt.number()))
                .forEach(attempt -> count(Metric.ATTEMPTS_FAILED, String.valueOf(attempt.reason()))
                        .increment());
        if (now.isEmpty() || !isTrue(now.get().terminal()) || wasTerminal(before)) {
            return;
        }
        boolean succeeded = now.get().phase() == BackupPhase.COMPLETED;
        count(
                        Metric.BACKUPS_ENDED,
                        after.getMetadata().getNamespace(),
                        ScheduleStatistics.scheduleName(after).orElse(""),
                        succeeded ? SUCCESS : FAILURE)
                .increment();
        if (succeeded) {
            steps(now.get().timings())
                    .forEach((step, millis) -> millis.ifPresent(
                            value -> took(Metric.BACKUP_DURATION, step).observe(value)));
        }
    }

    void onUpdate(EtcdRestore before, EtcdRestore after) {
        EtcdRestoreStatus now = after.getStatus();
        boolean wasTerminal =
                before.getStatus() != null && isTrue(before.getStatus().terminal());
        if (now == null
                || !isTrue(now.terminal())
                || wasTerminal
                || after.getSpec().dryRun()) {
            return;
        }
        boolean succeeded = now.phase() == RestorePhase.COMPLETED;
        count(Metric.RESTORES_ENDED, after.getMetadata().getNamespace(), succeeded ? SUCCESS : FAILURE)
                .increment();
        if (succeeded) {
            steps(now.timings())
                    .forEach((step, millis) -> millis.ifPresent(
                            value -> took(Metric.RESTORE_DURATION, step).observe(value)));
        } else {
            Conditions.active(now.conditions())
                    .ifPresent(condition ->
                            count(Metric.RESTORES_FAILED, condition.reason()).increment());
        }
    }

    /** Returns all counters. Drops the series of deleted schedules and namespaces, and starts new ones at 0. */
    Stream<MetricSample> samples(CachedResources resources) {
        Set<SeriesKey> known = Stream.concat(
                        Stream.concat(
                                        resources.schedules().stream()
                                                .map(schedule -> List.of(
                                                        schedule.getMetadata().getNamespace(),
                                                        schedule.getMetadata().getName())),
                                        resources.backups().stream()
                                                .map(backup -> List.of(
                                                        backup.getMetadata().getNamespace(),
                                                        ScheduleStatistics.scheduleName(backup)
                                                                .orElse(""))))
                                .flatMap(labels -> results(Metric.BACKUPS_ENDED, labels)),
                        resources.restores().stream()
                                .map(restore -> List.of(restore.getMetadata().getNamespace()))
                                .flatMap(labels -> results(Metric.RESTORES_ENDED, labels)))
                .collect(Collectors.toSet());
        counts.keySet()
                .removeIf(
                        series -> (series.metric() == Metric.BACKUPS_ENDED || series.metric() == Metric.RESTORES_ENDED)
                                && !known.contains(series));
        known.forEach(this::count);
        return counts.entrySet().stream()
                .map(count -> new MetricSample(
                        count.getKey().metric(),
                        count.getKey().labels(),
                        count.getValue().sum()));
    }

    Map<SeriesKey, DurationHistogram> durations() {
        return durations;
    }

    private static Stream<SeriesKey> results(Metric metric, List<String> labels) {
        return Stream.of(SUCCESS, FAILURE)
                .map(result -> new SeriesKey(
                        metric,
                        Stream.concat(labels.stream(), Stream.of(result)).toList()));
    }

    private LongAdder count(Metric metric, String... labels) {
        return count(new SeriesKey(metric, List.of(labels)));
    }

    private LongAdder count(SeriesKey series) {
        return counts.computeIfAbsent(series, _ -> new LongAdder());
    }

    private DurationHistogram took(Metric metric, String step) {
        return durations.computeIfAbsent(new SeriesKey(metric, List.of(step)), _ -> new DurationHistogram());
    }

    private static Stream<BackupAttempt> failedAttempts(Optional<EtcdBackupStatus> status) {
        return status.stream().flatMap(found -> found.attempts().stream()).filter(attempt -> attempt.reason() != null);
    }

    private static boolean wasTerminal(EtcdBackup before) {
        return before.getStatus() != null && isTrue(before.getStatus().terminal());
    }

    private static boolean isTrue(@Nullable Boolean value) {
        return Objects.requireNonNullElse(value, false);
    }

    private static Map<String, Optional<Long>> steps(@Nullable BackupTimings timings) {
        Optional<BackupTimings> found = Optional.ofNullable(timings);
        var steps = new TreeMap<String, Optional<Long>>();
        steps.put("queue", found.map(BackupTimings::queuedMilliseconds));
        steps.put("choice", found.map(BackupTimings::choiceMilliseconds));
        steps.put("stream", found.map(BackupTimings::streamMilliseconds));
        steps.put("comparison", found.map(BackupTimings::comparisonMilliseconds));
        steps.put("store", found.map(BackupTimings::storeMilliseconds));
        steps.put("total", found.map(BackupTimings::totalMilliseconds));
        return steps;
    }

    private static Map<String, Optional<Long>> steps(@Nullable RestoreTimings timings) {
        Optional<RestoreTimings> found = Optional.ofNullable(timings);
        var steps = new TreeMap<String, Optional<Long>>();
        steps.put("preflight", found.map(RestoreTimings::preflightMilliseconds));
        steps.put("injection", found.map(RestoreTimings::injectionMilliseconds));
        steps.put("localize", found.map(RestoreTimings::localizeMilliseconds));
        steps.put("boot", found.map(RestoreTimings::bootMilliseconds));
        steps.put("proof", found.map(RestoreTimings::proofMilliseconds));
        steps.put("total", found.map(RestoreTimings::totalMilliseconds));
        return steps;
    }

    /** A histogram of durations. Thread-safe. */
    static final class DurationHistogram {
        /** Upper bounds in seconds, without the final +Inf bucket. */
        private static final double[] BOUNDS = {0.5, 1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600};

        private static final double MILLIS = 1000;

        private final long[] counts = new long[BOUNDS.length + 1];
        private double seconds;

        record HistogramValues(ClassicHistogramBuckets buckets, double seconds) {}

        synchronized void observe(long millis) {
            double took = millis / MILLIS;
            int index = Arrays.binarySearch(BOUNDS, took);
            counts[index >= 0 ? index : -index - 1]++;
            seconds += took;
        }

        synchronized HistogramValues snapshot() {
            var buckets = ClassicHistogramBuckets.builder();
            for (int i = 0; i < counts.length; i++) {
                buckets.bucket(i < BOUNDS.length ? BOUNDS[i] : Double.POSITIVE_INFINITY, counts[i]);
            }
            return new HistogramValues(buckets.build(), seconds);
        }
    }
}
