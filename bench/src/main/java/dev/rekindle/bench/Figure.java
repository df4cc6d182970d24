package dev.rekindle.bench;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * A row of the full report's summary.
 *
 * @param format formats the value and the goal
 * @param value is empty if a step was not measured
 */
record Figure(String title, Part part, String format, Function<Results, Optional<Double>> value, Optional<Goal> goal) {
    /**
     * An upper limit.
     *
     * @param id the key in the file of reasons
     */
    record Goal(String id, double max) {}

    /** Creates the median of the rounds' ratios. */
    static Figure ratio(String title, Part part, Metric metric, List<Step> ours, List<Step> theirs) {
        return new Figure(
                title,
                part,
                "%.2f",
                results -> results.series(metric, ours)
                        .combine(results.series(metric, theirs), (a, b) -> a / b)
                        .median(),
                Optional.empty());
    }

    static Figure timeRatio(String title, Part part, Step ours, Step... theirs) {
        return ratio(title, part, Metric.SECONDS, List.of(ours), List.of(theirs));
    }

    static Figure startTime(String title, Step step) {
        return new Figure(
                title,
                Part.START,
                "%.2f s",
                results -> results.series(Metric.SECONDS, step).median(),
                Optional.empty());
    }

    static Figure peakMemory(String title, Step step) {
        return new Figure(
                title,
                Part.RESTORE,
                "%.0f MiB",
                results -> results.series(Metric.PEAK_MIB, step).max(),
                Optional.empty());
    }

    static Figure max(String title, Part part, String format, Metric metric, Step step) {
        return new Figure(
                title, part, format, results -> results.series(metric, step).max(), Optional.empty());
    }

    static Figure longestPut(Step step) {
        return new Figure(
                "longest put during " + step.title(),
                Part.WRITES,
                "%.0f ms",
                results -> results.series(Metric.LONGEST_PUT_MILLIS, step).median(),
                Optional.empty());
    }

    static Figure cached(String title, Step step) {
        return new Figure(
                title,
                Part.RESTORE,
                "%.0f %%",
                results -> results.series(Metric.CACHED_PERCENT, step).median(),
                Optional.empty());
    }

    Figure withGoal(String id, double max) {
        return new Figure(title, part, format, value, Optional.of(new Goal(id, max)));
    }

    String print(double number) {
        return String.format(Locale.ROOT, format, number);
    }

    /** Compares with the goal at the printed precision. */
    boolean misses(double number) {
        return goal.filter(limit -> number > limit.max() && !print(number).equals(print(limit.max())))
                .isPresent();
    }
}
