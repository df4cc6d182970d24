package dev.rekindle.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizesTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0 B, 0 B, 0 B",
        "999, 999 B, 999 B, 999 B",
        "67112212, 67.1 MB, 67.1 MB, 67.2 MB",
        "999950, 999.9 kB, 1.0 MB, 1.0 MB",
        "9223372036854775807, 9.2 EB, 9.2 EB, 9.3 EB"
    })
    void roundsTowardsTheSafeSide(long bytes, String available, String nearest, String needed) {
        assertThat(List.of(Sizes.available(bytes), Sizes.of(bytes), Sizes.needed(bytes)))
                .containsExactly(available, nearest, needed);
    }
}
