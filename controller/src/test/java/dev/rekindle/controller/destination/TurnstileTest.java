package dev.rekindle.controller.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.destination.Destinations.Turn;
import dev.rekindle.controller.destination.Destinations.Turnstile;
import dev.rekindle.controller.status.ProblemException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TurnstileTest {
    private final Turnstile turnstile = new Turnstile(2, Duration.ofMillis(20));

    @Test
    void limitsEachDestinationSeparately() throws ProblemException {
        try (var _ = turnstile.enter("silent")) {
            Turn second = turnstile.enter("silent");

            assertThatThrownBy(() -> turnstile.enter("silent"))
                    .isInstanceOfSatisfying(
                            ProblemException.class, e -> assertThat(e.reason()).isEqualTo(Reason.QUEUED));
            turnstile.enter("healthy").close();
            second.close();
            turnstile.enter("silent").close();
        }
    }
}
