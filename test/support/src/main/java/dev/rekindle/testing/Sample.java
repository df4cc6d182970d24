package dev.rekindle.testing;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Selects a share of a long series of test cases. {@code hack/test} derives {@value #PROPERTY} from the commit, so one
 * commit always runs the same cases and a few commits cover all. The matching {@code hack/soak} test uses {@link #ALL}.
 *
 * @param first index of the first one taken
 * @param step 1 for all of them
 */
public record Sample(int first, int step) {
    /**
     * The system property that selects the share. To reproduce a failure, set it to the number in the test's message.
     */
    public static final String PROPERTY = "tests.sample";

    public static final Sample ALL = new Sample(0, 1);

    /** Selects one case in {@code step}. */
    public static Sample oneIn(int step) {
        return oneIn(step, 0);
    }

    /** Selects different cases for each of several series, numbered from zero. */
    public static Sample oneIn(int step, int series) {
        return new Sample(Math.floorMod(Integer.getInteger(PROPERTY, 0) + series, step), step);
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
