package dev.rekindle.common.ticket;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TicketContentTest {
    @Test
    void hidesSecretsInToString() {
        assertThat(new TicketContent().putHeader("authorization", "hunter2").toString())
                .contains("authorization")
                .doesNotContain("hunter2");
    }
}
