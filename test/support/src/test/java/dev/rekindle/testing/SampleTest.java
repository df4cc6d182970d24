package dev.rekindle.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SampleTest {
    private static final List<Integer> CASES = IntStream.range(0, 10).boxed().toList();

    @Test
    void seriesSelectDifferentShares() {
        assertThat(Sample.ALL.of(CASES)).isEqualTo(CASES);
        assertThat(new Sample(1, 4).of(CASES)).containsExactly(1, 5, 9);
        assertThat(Stream.of(0, 1, 2).flatMap(series -> Sample.oneIn(3, series).of(CASES).stream()))
                .containsAll(CASES)
                .hasSize(CASES.size() * (Boolean.getBoolean("tests.allCases") ? 3 : 1));
    }

    @Test
    void describesSelection() {
        assertThat(new Sample(1, 4)).hasToString("1 in 4, from number 2 on");
        assertThat(Sample.ALL).hasToString("every one");
    }
}
