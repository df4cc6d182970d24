package dev.rekindle.backup.recorder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.log.TimeMark;
import java.time.Instant;
import java.util.List;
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
    void findsAMassDeletionAmongManyWrites() {
        var counts = new MinuteCounts();
        Instant time = Instant.ofEpochMilli(3900);
        counts.add(List.of(mark(0, 0), mark(1, 300), mark(2, 300), new TimeMark(time, time, 3, 900, 600)));

        assertThat(counts.within(RestoreWindow.EMPTY).getFirst().before()).isEqualTo(Instant.ofEpochSecond(3));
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
