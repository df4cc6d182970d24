package dev.rekindle.cli.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class TimeConverterTest {
    @ParameterizedTest
    @CsvSource({"500ms, PT0.5S", "90s, PT1M30S", "1h30m, PT1H30M", "1.5h, PT1H30M", "1d, PT24H", "2w, PT336H"})
    void parsesDurations(String text, Duration meant) {
        assertThat(new TimeConverter().convert(text)).isEqualTo(meant);
        assertThat(new AgeConverter().convert(text)).isEqualTo(meant);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "0s"})
    void allowsZeroAgeButNotZeroTimeout(String text) {
        assertThat(new AgeConverter().convert(text)).isZero();
        assertThatThrownBy(() -> new TimeConverter().convert(text)).isInstanceOf(TypeConversionException.class);
    }
}
