package dev.rekindle.controller.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Passes samples and histograms to the Prometheus registry. Omits metrics that have no sample. */
final class Exposition implements MultiCollector {
    private static final String TOTAL = "_total";

    private final Supplier<Stream<Sample>> samples;
    private final Tally tally;

    Exposition(Supplier<Stream<Sample>> samples, Tally tally) {
        this.samples = samples;
        this.tally = tally;
    }

    @Override
    public MetricSnapshots collect() {
        Map<Metric, List<Sample>> found = samples.get()
                .collect(Collectors.groupingBy(Sample::metric, () -> new EnumMap<>(Metric.class), Collectors.toList()));
        return new MetricSnapshots(Arrays.stream(Metric.values())
                .flatMap(metric -> snapshot(metric, found.getOrDefault(metric, List.of())).stream())
                .toList());
    }

    private Optional<MetricSnapshot> snapshot(Metric metric, List<Sample> found) {
        return switch (metric.type()) {
            case GAUGE -> Optional.of(found).filter(some -> !some.isEmpty()).map(some -> gauge(metric, some));
            case COUNTER -> Optional.of(found).filter(some -> !some.isEmpty()).map(some -> counter(metric, some));
            case HISTOGRAM -> Optional.of(histogram(metric));
        };
    }

    private static MetricSnapshot gauge(Metric metric, List<Sample> samples) {
        var snapshot = GaugeSnapshot.builder().name(metric.toString()).help(metric.help());
        samples.forEach(sample -> snapshot.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                .labels(labels(metric, sample.labels()))
                .value(sample.value())
                .build()));
        return snapshot.build();
    }

    private static MetricSnapshot counter(Metric metric, List<Sample> samples) {
        String name = metric.toString().substring(0, metric.toString().length() - TOTAL.length());
        var snapshot = CounterSnapshot.builder().name(name).help(metric.help());
        samples.forEach(sample -> snapshot.dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder()
                .labels(labels(metric, sample.labels()))
                .value(sample.value())
                .build()));
        return snapshot.build();
    }

    private MetricSnapshot histogram(Metric metric) {
        var snapshot = HistogramSnapshot.builder().name(metric.toString()).help(metric.help());
        tally.durations().forEach((series, durations) -> {
            if (series.metric() == metric) {
                Durations.Seen seen = durations.seen();
                snapshot.dataPoint(HistogramSnapshot.HistogramDataPointSnapshot.builder()
                        .labels(labels(metric, series.labels()))
                        .classicHistogramBuckets(seen.buckets())
                        .sum(seen.seconds())
                        .build());
            }
        });
        return snapshot.build();
    }

    private static Labels labels(Metric metric, List<String> values) {
        return Labels.of(metric.labels(), values);
    }
}
