package dev.rekindle.common.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZonedDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
                "2026-12-26t13:03:07z",
                "Sat Dec 26 14:03:07 CET 2026",
                "Sat Dec 26 08:03:07 AM EST 2026",
                "Sat 26 Dec 2026 02:03:07 PM CET",
                "Sat 26 Dec 16:03:07 +03 2026",
                "Sat, 26 Dec 2026 13:03:07 +0000",
                "Sat, 26 Dec 2026 07:03:07 -0600 (CST)",
                "Sat 2026-12-26 22:03:07 JST",
                "December 26, 2026 at 2:03:07\u202fpm",
                "Dec 26 14:03:07",
                "E1226 14:03:07.123456",
                "2026/12/26 14:03:07",
                "2026-12-26 21:03:07.5 +0800 CST m=+0.012",
                "2026-12-26 16:03:07 +0300 +03",
                "1798290187",
                "@1798290187",
                "20261226T130307Z",
                "s3://backups/prod/backup-20261226T130307Z.db.gz",
                "hourly-20261226130307",
                "etcd-20261226-130307-0a1f",
                "hourly-20261226130000-20261226T130307Z.db",
                "5 minutes ago",
                "4 min 60 s ago",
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
                "14",
                "14:03 pm",
                "Mon 14:03",
                "14:03 2025",
                "Mon Dec 26 14:03:07 UTC 2026",
                "01/02/2026 14:03",
                "14:03 +0100 yesterday",
                "2:03 +0100 PM",
                "20261226T140307",
                "20261226T140307-0100",
                "48213",
                "yesterday",
                "1 month ago",
                "1 5m ago",
                "14:03 Mars",
                "2026-02-30 10:00",
                "2026-10-25 02:30",
                "2026-03-29 02:30",
                "long ago"
            })
    void refusesWhatItWouldHaveToGuess(String text) {
        assertThatThrownBy(() -> TimeParser.parse(text, NOW)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2027-01-01T00:10Z      | 23:50                         | 2026-12-31T23:50:00Z
            2027-01-01T00:10Z      | 0:05                          | 2027-01-01T00:05:00Z
            2027-01-01T00:10Z      | 12:05am                       | 2027-01-01T00:05:00Z
            2027-01-01T00:10Z      | 11 pm                         | 2026-12-31T23:00:00Z
            2027-01-01T00:10Z      | 0:15                          | 2027-01-01T00:15:00Z
            2027-01-01T00:10Z      | today 23:50                   | 2027-01-01T23:50:00Z
            2027-01-01T00:10Z      | yesterday 9:00                | 2026-12-31T09:00:00Z
            2027-01-01T00:10Z      | Dec 31 23:50:00               | 2026-12-31T23:50:00Z
            2027-01-01T00:10Z      | I1231 23:50:00.000001         | 2026-12-31T23:50:00.000001Z
            2027-01-01T00:10Z      | Jan  1 00:05:00               | 2027-01-01T00:05:00Z
            2027-01-01T00:10Z      | 01-02 00:05                   | 2027-01-02T00:05:00Z
            2027-01-01T00:10Z      | 2027-12-31 23:50              | 2027-12-31T23:50:00Z
            2027-01-01T00:10Z      | 2026-7-4 9:00:00,25 CEST      | 2026-07-04T07:00:00.250Z
            2027-01-01T00:10Z      | 2026-07-04 09:00 CET          | 2026-07-04T07:00:00Z
            2027-01-01T00:10Z      | Sun Oct 25 02:30:00 CEST 2026 | 2026-10-25T00:30:00Z
            2027-01-01T00:10Z      | 1798290187250                 | 2026-12-26T13:03:07.250Z
            2027-01-01T00:10Z      | 1798290187.25                 | 2026-12-26T13:03:07.250Z
            2027-01-01T00:10Z      | an hour ago                   | 2026-12-31T23:10:00Z
            2027-01-01T00:10Z      | now                           | 2027-01-01T00:10:00Z
            2027-01-01T00:10+01:00 | 23:05 UTC                     | 2026-12-31T23:05:00Z
            2027-01-01T23:50Z      | 0:10                          | 2027-01-01T00:10:00Z
            2029-01-01T00:10Z      | Feb 29 12pm                   | 2028-02-29T12:00:00Z
            """)
    void findsTheDayAtAnyHour(ZonedDateTime now, String text, Instant expected) {
        assertThat(TimeParser.parse(text, now)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"0:00, 2027-01-01T23:59:00Z", "23:40, 2026-12-31T23:59:00Z"})
    void endsARangeAfterItsStart(String since, Instant expected) {
        var now = ZonedDateTime.parse("2027-01-01T00:10Z");

        assertThat(TimeParser.parse("23:59", now, TimeParser.parse(since, now))).isEqualTo(expected);
    }

    @Test
    void offersTheOffsetsOfAnAmbiguousZone() {
        assertThatThrownBy(() -> TimeParser.parse("Sat Dec 26 18:33:07 IST 2026", NOW))
                .hasMessage("IST names several time zones; replace it with +05:30 or +01:00 or +02:00");
        assertThat(TimeParser.parse("Sat Dec 26 18:33:07 +05:30 2026", NOW)).isEqualTo("2026-12-26T13:03:07Z");
    }
}
