package dev.rekindle.controller.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CheckProcessTest {
    @Test
    void hidesSecretsInToString() {
        assertThat(new CheckProcess.Request(1, List.of(), "hunter2").toString())
                .contains("Request")
                .doesNotContain("hunter2");
    }
}
