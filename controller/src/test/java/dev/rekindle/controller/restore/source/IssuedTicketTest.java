package dev.rekindle.controller.restore.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class IssuedTicketTest {
    @Test
    void hidesSecretsInToString() {
        assertThat(new IssuedTicket(new TreeMap<>(Map.of("url", "hunter2")), Duration.ofHours(1)).toString())
                .contains("url")
                .doesNotContain("hunter2");
    }
}
