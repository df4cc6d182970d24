package dev.rekindle.console.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Seed;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronTextTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            17 * * * *                  | At minute 17 of every hour
            @hourly                     | At minute 0 of every hour
            * * * * *                   | Every minute
            */15 * * * *                | Every 15th minute
            */2 9-17 * * mon-fri        | Every 2nd minute of hours 9 to 17 on Monday to Friday (UTC)
            5 */6 * * *                 | At minute 5 of every 6th hour (UTC)
            30 2,14 * * *               | At 02:30 and 14:30 every day (UTC)
            0 3 * * 7                   | At 03:00 on Sunday (UTC)
            0 0 1,15 * SAT              | At 00:00 on day 1 and day 15 of the month and also on Saturday (UTC)
            @yearly                     | At 00:00 on day 1 of the month in January (UTC)
            CRON_TZ=Asia/Tokyo 0 3 * * * | At 03:00 every day (Asia/Tokyo)
            @every 20m                  | Every 20m
            99999999999 1 * * *         | 99999999999 1 * * *
            0 , * * *                   | 0 , * * *
            nonsense                    | nonsense
            """)
    void describesInWords(String schedule, String words) {
        assertThat(CronText.describe(schedule, "UTC")).isEqualTo(words);
    }

    /** A schedule in the cluster may hold any text, and must not break the overview. */
    @Test
    void describesAnyText() {
        var random = new Random(Seed.of(24));
        List<String> parts =
                List.of("*", "?", "/", "-", ",", "0", "7", "13", "999", "mon", "JAN", "x", "@", "TZ=", "٣");
        for (int sample = 0; sample < 20_000; sample++) {
            String schedule = Stream.generate(() -> random.ints(1 + random.nextInt(3), 0, parts.size())
                            .mapToObj(parts::get)
                            .collect(Collectors.joining()))
                    .limit(5)
                    .collect(Collectors.joining(" "));
            assertThat(CronText.describe(schedule, "UTC")).as(schedule).isNotBlank();
        }
    }
}
