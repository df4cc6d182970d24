package dev.rekindle.controller.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.destination.Destinations.Permit;
import dev.rekindle.controller.destination.Destinations.StoreConcurrencyLimiter;
import dev.rekindle.controller.status.ProblemException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StoreConcurrencyLimiterTest {
    private final StoreConcurrencyLimiter limiter = new StoreConcurrencyLimiter(2, Duration.ofMillis(20));

    @Test
    void limitsEachDestinationSeparately() throws ProblemException {
        try (var _ = limiter.acquire("silent")) {
            Permit second = limiter.acquire("silent");

            assertThatThrownBy(() -> limiter.acquire("silent"))
                    .isInstanceOfSatisfying(
                            ProblemException.class, e -> assertThat(e.reason()).isEqualTo(Reason.QUEUED));
            limiter.acquire("healthy").close();
            second.close();
            limiter.acquire("silent").close();
        }
    }
}
