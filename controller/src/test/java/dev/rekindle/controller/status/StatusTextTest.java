package dev.rekindle.controller.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusTextTest {
    @Test
    void saysEachThingOnce() {
        assertThat(StatusText.grouped(
                        List.of("a is late", "b has no address", "c is late", "a is late", "d: down", "e: down")))
                .isEqualTo("a, c are late; b has no address; d, e: down");
    }

    @ParameterizedTest
    @CsvSource({"1, 1Mi", "67108864, 64Mi", "67112212, 65Mi", "1073741823, 1Gi", "1073741825, 2Gi"})
    void roundsQuantitiesUp(long bytes, String quantity) {
        assertThat(StatusText.quantity(bytes)).isEqualTo(quantity);
    }
}
