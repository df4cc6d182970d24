package dev.rekindle.controller.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyRequeueTest {
    /** The wall clock may jump during a pass. */
    @ParameterizedTest
    @CsvSource({
        "PT0.2S, false, PT15S",
        "PT0.2S, true,  PT3S",
        "PT4.5S, false, PT75S",
        "PT4.5S, true,  PT15S",
        "PT-9H,  false, PT15S",
        "PT9H,   false, PT5M",
        "PT9H,   true,  PT1M"
    })
    void growsWithPassDurationUpToLimit(Duration look, boolean isAwaited, Duration pause) {
        assertThat(PolicyReconciler.requeueDelay(look, isAwaited)).isEqualTo(pause);
    }
}
