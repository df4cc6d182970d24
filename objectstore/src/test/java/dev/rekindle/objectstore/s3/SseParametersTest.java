package dev.rekindle.objectstore.s3;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SseParametersTest {
    @Test
    void hidesSecretsInToString() {
        assertThat(new SseParameters(null, null, null, "AES256", "hunter2", "hunter2").toString())
                .contains("ServerSide")
                .doesNotContain("hunter2");
    }
}
