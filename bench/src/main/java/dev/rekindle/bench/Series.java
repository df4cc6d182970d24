package dev.rekindle.bench;

import java.util.List;
import java.util.Optional;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.IntStream;

/** One value for each round. */
record Series(List<Double> values) {
    /** Combines the values of the rounds that both series have. */
    Series combine(Series other, DoubleBinaryOperator operator) {
        return new Series(IntStream.range(0, Math.min(values.size(), other.values.size()))
                .mapToObj(i -> operator.applyAsDouble(values.get(i), other.values.get(i)))
                .toList());
    }

    Optional<Double> median() {
        List<Double> sorted = values.stream().sorted().toList();
        int size = sorted.size();
        return size == 0 ? Optional.empty() : Optional.of((sorted.get((size - 1) / 2) + sorted.get(size / 2)) / 2);
    }

    Optional<Double> min() {
        return values.stream().min(Double::compare);
    }

    Optional<Double> max() {
        return values.stream().max(Double::compare);
    }
}
