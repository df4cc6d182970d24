package dev.rekindle.controller.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class RoomNoteTest {
    @Test
    void isRecentForOneDayAndNotInFuture() {
        var note = new RoomNote(Instant.parse("2026-01-01T00:00:00Z"), "");

        assertThat(note.isRecent(note.time().plus(Duration.ofHours(23)))).isTrue();
        assertThat(note.isRecent(note.time().plus(Duration.ofDays(1)))).isFalse();
        assertThat(note.isRecent(note.time().minus(Duration.ofDays(1)))).isFalse();
    }
}
