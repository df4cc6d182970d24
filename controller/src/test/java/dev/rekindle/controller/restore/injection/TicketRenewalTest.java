package dev.rekindle.controller.restore.injection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** When a ticket is renewed. */
class TicketRenewalTest {
    private static final Instant SIGNED = Instant.parse("2026-11-27T03:00:00Z");

    @Test
    void isFreshForHalfItsLifetime() {
        assertThat(isFresh(SIGNED.plus(Duration.ofMinutes(29)))).isTrue();
        assertThat(isFresh(SIGNED.plus(Duration.ofMinutes(30)))).isFalse();
    }

    @Test
    void usesGrantedLifetime() {
        Instant end = SIGNED.plus(Duration.ofMinutes(15));

        assertThat(TicketSecret.isFresh(SIGNED, end, SIGNED.plus(Duration.ofMinutes(7))))
                .isTrue();
        assertThat(TicketSecret.isFresh(SIGNED, end, SIGNED.plus(Duration.ofMinutes(8))))
                .isFalse();
    }

    /** Stores reject a signature from the future, so the pods would fail until then. */
    @Test
    void isStaleIfSignedInTheFuture() {
        assertThat(isFresh(SIGNED.minus(Duration.ofMinutes(1)))).isTrue();
        assertThat(isFresh(SIGNED.minus(Duration.ofHours(5)))).isFalse();
    }

    private static boolean isFresh(Instant now) {
        return TicketSecret.isFresh(SIGNED, SIGNED.plus(TicketSecret.LIFETIME), now);
    }
}
