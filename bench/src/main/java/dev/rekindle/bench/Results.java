package dev.rekindle.bench;

import java.util.List;
import java.util.stream.Stream;

/**
 * The raw results of one part.
 *
 * @param runs in the order in which they ran
 */
record Results(String machine, List<Measurement> runs) {
    /** Returns the sum of the steps for each round in which all of them ran. */
    Series series(Metric metric, List<Step> steps) {
        return steps.stream()
                .map(step -> series(metric, step))
                .reduce((a, b) -> a.combine(b, Double::sum))
                .orElseThrow();
    }

    Series series(Metric metric, Step step) {
        return new Series(runs.stream()
                .filter(run -> run.step() == step)
                .flatMap(run -> Stream.ofNullable(run.metrics().get(metric)))
                .toList());
    }
}
