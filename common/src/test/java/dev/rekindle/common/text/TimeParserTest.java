package dev.rekindle.common.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.ZonedDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimeParserTest {

    private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-12-26T14:08:07+01:00[Europe/Berlin]");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "14:03:07",
                " 12-26 14:03:07",
                "2026-12-26T13:03:07Z",
                "2026-12-26 13:03:07 UTC",
                "8:03:07 America/New_York",
                "2026-12-26 14:03:07 +01:00",
                "2026-12-26T15:03:07.000+0200",
                "5m ago"
            })
    void readsWhatPeopleType(String text) {
        assertThat(TimeParser.echo(TimeParser.parse(text, NOW), NOW.getZone())).isEqualTo("2026-12-26 14:03:07 +01:00");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "2026-12-26",
                "25:00",
                "2:03 pm",
                "14:03 Mars",
                "2026-02-30 10:00",
                "2026-10-25 02:30",
                "2026-03-29 02:30",
                "long ago"
            })
    void refusesWhatItWouldHaveToGuess(String text) {
        assertThatThrownBy(() -> TimeParser.parse(text, NOW)).isInstanceOf(IllegalArgumentException.class);
    }
}
