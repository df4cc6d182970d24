package dev.rekindle.localize.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SignedUrlExpiryTest {
    @ParameterizedTest
    @CsvSource({
        "X-Amz-Date=20261126T120000Z&X-Amz-Expires=3600&X-Amz-Signature=00, 2026-11-26T13:00:00Z",
        "x=1&X-Goog-Expires=60&X-Goog-Date=20261126T120000Z,               2026-11-26T12:01:00Z"
    })
    void readsExpiry(String query, Instant end) {
        assertThat(SignedUrlExpiry.of(URI.create("https://store/b/k?" + query))).contains(new SignedUrlExpiry(end));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://store/b/k",
                "https://store/b/k?",
                "https://store/b/k?X-Amz-Date=20261126T120000Z",
                "https://store/b/k?X-Amz-Date=20261126T120000Z&X-Goog-Expires=1",
                "https://store/b/k?X-Amz-Date=yesterday&X-Amz-Expires=1",
                "https://store/b/k?X-Amz-Date=20261126T120000Z&X-Amz-Expires=99999999999",
                "https://store/b/k?=&&&="
            })
    void ignoresOtherUrls(String url) {
        assertThat(SignedUrlExpiry.of(URI.create(url))).isEmpty();
    }

    @Test
    void usesServerClock() {
        var life = new SignedUrlExpiry(Instant.parse("2026-11-26T13:00:00Z"));

        assertThat(life.expiredBefore(answeredAt("Thu, 26 Nov 2026 13:00:01 GMT")))
                .isTrue();
        assertThat(life.expiredBefore(answeredAt("Thu, 26 Nov 2026 12:59:59 GMT")))
                .isFalse();
        assertThat(life.expiredBefore(answeredAt("soon"))).isFalse();
    }

    private static ResponseHeaders answeredAt(String date) {
        return new ResponseHeaders(Map.of("date", date));
    }
}
