package dev.rekindle.console.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import dev.rekindle.console.http.Request;
import dev.rekindle.console.page.EtcdId;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleDraftTest {
    /** A Friday. */
    private static final Instant NOW = Instant.parse("2026-12-25T12:30:00Z");

    /** The counts are worked out from a calendar: periods overlap, and the newest backup serves every rule. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            preset=cron;cron=@hourly                                | About 31 backups, 9.3 GB.
            preset=daily                                            | About 19 backups, 5.7 GB.
            preset=weekly                                           | About 12 backups, 3.6 GB.
            preset=cron;cron=*/5 * * * *;keep=own;keepLast=3        | About 288 backups, 86 GB.
            preset=cron;cron=*/5 * * * *;keep=own;keepLast=3;minAge=0s | About 3 backups, 900 MB.
            preset=daily;keep=all                                   | About 7 backups, 2.1 GB more each week.
            """)
    void estimatesWhatTheRulesKeep(String form, String estimate) {
        assertThat(draft(form).estimate(300_000_000, NOW)).isEqualTo(estimate);
    }

    @Test
    void previewsRunsInTheChosenZone() {
        ScheduleDraft draft = draft("preset=weekly;weekday=1;time=04:05;timeZone=europe/berlin");

        assertThat(draft.cron()).isEqualTo("5 4 * * 1");
        assertThat(draft.nextRuns(NOW)).hasSize(5).startsWith("Mon 2026-12-28 04:05 Europe/Berlin");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            preset=cron;cron=0 0 30 2 *  | never runs
            preset=cron                  | type a cron expression
            preset=daily;time=25:00      | time of day
            timeZone=Mars                | not a time zone
            keep=own;keepLast=0          | at least one number
            keep=own;keepDaily=-1        | from 0 to 1000
            """)
    void namesWhatIsWrong(String form, String message) {
        assertThatThrownBy(() -> draft(form)).hasMessageContaining(message);
    }

    private static ScheduleDraft draft(String form) {
        Map<String, String> fields = Stream.of(form.split(";"))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        return ScheduleDraft.parse(
                new Request("POST", "/", fields, new Headers()), EtcdId.of("shop", "statefulset/etcd"));
    }
}
