package dev.rekindle.testing;

import java.util.List;
import java.util.stream.IntStream;

/**
 * A fixed share of a long series of generated cases. {@code hack/test --all} runs every case of {@link #oneIn}. A series
 * that takes many minutes uses the constructor instead, and has a second test with the tag {@code soak} and {@link #ALL}.
 *
 * @param first index of the first one taken
 * @param step 1 for all of them
 */
public record Sample(int first, int step) {
    public static final Sample ALL = new Sample(0, 1);

    /** Selects one case in {@code step}. */
    public static Sample oneIn(int step) {
        return oneIn(step, 0);
    }

    /** Selects different cases for each of several series, numbered from zero. */
    public static Sample oneIn(int step, int series) {
        return Boolean.getBoolean("tests.allCases") ? ALL : new Sample(series % step, step);
    }

    /** Returns the selected cases. */
    public <T> List<T> of(List<T> cases) {
        return IntStream.iterate(first, i -> i < cases.size(), i -> i + step)
                .mapToObj(cases::get)
                .toList();
    }

    /** "every one", or "1 in 3, from number 2 on". */
    @Override
    public String toString() {
        return step == 1 ? "every one" : "1 in %d, from number %d on".formatted(step, first + 1);
    }
}
