package dev.rekindle.drill.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.drill.check.HashKvComparison.IfImpossible;
import dev.rekindle.snapshot.HashKv;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HashKvComparisonTest {
    @ParameterizedTest
    @CsvSource({
        "true, 10, 7, PROVED, PROVED",
        "true, 11, 7, FAILED, FAILED",
        "true, 10, 6, FAILED, FAILED",
        "true, 10, 8, FAILED, NOT_REACHED",
        "false, 10, 7, FAILED, NOT_REACHED"
    })
    void passesOnlyEqualHashesOfOneRevision(
            boolean known, long hash, long revision, DrillVerdict withFail, DrillVerdict withSkip) {
        Optional<HashKv> expected = known ? Optional.of(new HashKv(10, 7, -1)) : Optional.empty();
        var served = new HashKv(hash, revision, -1);

        assertThat(HashKvComparison.of(expected, served, IfImpossible.FAIL).verdict())
                .isEqualTo(withFail);
        assertThat(HashKvComparison.of(expected, served, IfImpossible.SKIP).verdict())
                .isEqualTo(withSkip);
    }
}
