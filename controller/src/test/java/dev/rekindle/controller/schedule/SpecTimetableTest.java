package dev.rekindle.controller.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.status.ProblemException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The error for an invalid schedule must name the field and its value. */
class SpecTimetableTest {

    @ParameterizedTest
    @CsvSource({
        "60 * * * *, UTC, spec.schedule '60 * * * *' is invalid: ",
        "0 0 31 2 *, UTC, spec.schedule '0 0 31 2 *' never runs: ",
        "@daily, Europe/Atlantis, spec.timeZone 'Europe/Atlantis' is not a known time zone"
    })
    void namesTheField(String schedule, String timeZone, String sentence) {
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> SpecTimetable.of(schedule, timeZone))
                .satisfies(problem -> {
                    assertThat(problem.reason()).isEqualTo(Reason.SCHEDULE_INVALID);
                    assertThat(problem.userMessage()).startsWith(sentence);
                });
    }
}
