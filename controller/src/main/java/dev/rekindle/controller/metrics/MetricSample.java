package dev.rekindle.controller.metrics;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** One value of a metric, with label values in the order of the metric's label names, and any further labels. */
record MetricSample(Metric metric, List<String> labels, double value, Map<String, String> further) {

    MetricSample {
        labels = List.copyOf(labels);
        if (labels.size() != metric.labels().size()) {
            throw new IllegalArgumentException(metric + " has the labels " + metric.labels() + ", not " + labels);
        }
    }

    MetricSample(Metric metric, List<String> labels, double value) {
        this(metric, labels, value, Map.of());
    }

    static MetricSample of(Metric metric, List<String> labels, boolean flag) {
        return new MetricSample(metric, labels, flag ? 1 : 0);
    }

    /** Reports a missing time as 0, so that queries can compare the first event with an earlier value. */
    static MetricSample of(Metric metric, List<String> labels, Optional<Instant> time) {
        return of(metric, labels, time.orElse(Instant.EPOCH));
    }

    static MetricSample of(Metric metric, List<String> labels, Instant time) {
        return new MetricSample(metric, labels, time.toEpochMilli() / 1000.0);
    }

    /** Converts {@code ROLLED_BACK} to {@code RolledBack}. */
    static String labelValue(Enum<?> constant) {
        return Arrays.stream(constant.name().split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }
}
