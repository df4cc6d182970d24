package dev.rekindle.testing;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Selects a share of a long series of test cases. {@code hack/test} derives {@value #PROPERTY} from the commit, so one
 * commit always runs the same cases and a few commits cover all. {@code hack/soak} runs every case: either the test is
 * {@link Sampled}, or a matching test with the tag {@code soak} uses {@link #ALL}.
 *
 * @param first index of the first one taken
 * @param step 1 for all of them
 */
public record Sample(int first, int step) {
    /**
     * The system property that selects the share. To reproduce a failure, set it to the number in the test's message.
     * The value {@code all} selects every case.
     */
    public static final String PROPERTY = "tests.sample";

    public static final Sample ALL = new Sample(0, 1);

    /** Selects one case in {@code step}. */
    public static Sample oneIn(int step) {
        return oneIn(step, 0);
    }

    /** Selects different cases for each of several series, numbered from zero. */
    public static Sample oneIn(int step, int series) {
        return of(System.getProperty(PROPERTY, "0"), step, series);
    }

    static Sample of(String share, int step, int series) {
        return share.equals("all") ? ALL : new Sample(Math.floorMod(Long.parseLong(share) + series, step), step);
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
