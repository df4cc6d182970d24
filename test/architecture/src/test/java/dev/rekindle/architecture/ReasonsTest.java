package dev.rekindle.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.localize.failure.Reason;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The reasons in the init container's termination message must exist in the API.  */
class ReasonsTest {
    /** The reasons for success in {@code dev.rekindle.localize.TerminationLine}. */
    private static final List<String> SUCCESS_REASONS = List.of("Restored", "AlreadyDone", "StartsEmpty");

    @Test
    void apiHasEveryInitContainerReason() {
        assertThat(Arrays.stream(dev.rekindle.api.Reason.values()).map(Object::toString))
                .containsAll(
                        Arrays.stream(Reason.values()).map(Object::toString).toList())
                .containsAll(SUCCESS_REASONS);
    }
}
