package dev.rekindle.bench;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A row of the performance page: one of Rekindle's commands beside the steps that etcd's tools need for the same task.
 *
 * @param title includes the unit
 */
record Comparison(String title, Part part, Metric metric, Step ours, List<Step> theirs) {
    Comparison(String title, Part part, Metric metric, Step ours, Step... theirs) {
        this(title, part, metric, ours, List.of(theirs));
    }

    /** Returns both values and the median of the rounds' ratios, or nothing if a step was not measured. */
    Optional<String> format(Results results) {
        Series left = results.series(metric, ours);
        Series right = results.series(metric, theirs);
        return left.combine(right, (a, b) -> a / b)
                .median()
                .map(ratio -> String.format(Locale.ROOT, "%s / %s (%.2f)", format(left), format(right), ratio));
    }

    private String format(Series series) {
        double value = (metric == Metric.PEAK_MIB ? series.max() : series.median()).orElseThrow();
        boolean seconds = metric == Metric.SECONDS || metric == Metric.CPU_SECONDS;
        return String.format(Locale.ROOT, seconds ? "%.1f" : "%,.0f", value);
    }
}
