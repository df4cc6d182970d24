package dev.rekindle.backup.recorder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.backup.log.RestoreWindow;
import dev.rekindle.backup.log.TimeMark;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MinuteCountsTest {
    @Test
    void findsTheSecondBeforeABurstThatStartsSlowly() {
        var counts = new MinuteCounts();
        long[] changes = {2, 2, 2, 2, 100, 3000, 2000, 2};
        counts.add(IntStream.range(0, changes.length)
                .mapToObj(i -> mark(i, changes[i]))
                .toList());
        assertThat(counts.within(RestoreWindow.EMPTY))
                .containsExactly(new LogStatus.Minute(Instant.EPOCH, 5108, 0, Instant.ofEpochSecond(4)));
    }

    @Test
    void keepsTheLatestAndTheBusiestMinutes() {
        var counts = new MinuteCounts();
        counts.add(IntStream.range(0, 200)
                .mapToObj(i -> mark(60L * i, i == 5 ? 1000 : 1))
                .toList());
        assertThat(counts.within(RestoreWindow.EMPTY)).hasSize(90).anyMatch(minute -> minute.changes() == 1000);
    }

    private static TimeMark mark(long second, long changes) {
        Instant time = Instant.ofEpochSecond(second).plusMillis(900);
        return new TimeMark(time, time, second, changes, 0);
    }
}
