package dev.rekindle.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class TypedPointTest {
    @Test
    void comparesTypedTextAndNotResolvedTime() {
        TypedPoint first = at("10m ago", "2026-01-01T00:00:00Z");
        TypedPoint repeated = at("10m ago", "2026-01-01T00:05:00Z");

        assertThat(first)
                .isEqualTo(repeated)
                .hasSameHashCodeAs(repeated)
                .isNotEqualTo(at("15m ago", "2026-01-01T00:00:00Z"));
    }

    @Test
    void distinguishesRevisionsAndTimelines() {
        assertThat(atRevision(7, "a")).isNotEqualTo(atRevision(8, "a")).isNotEqualTo(atRevision(7, "b"));
    }

    private static TypedPoint at(String typed, String time) {
        return new TypedPoint(Optional.of(typed), Optional.of(time), Optional.empty(), Optional.empty());
    }

    private static TypedPoint atRevision(long revision, String timeline) {
        return new TypedPoint(Optional.empty(), Optional.empty(), Optional.of(revision), Optional.of(timeline));
    }
}
