package dev.rekindle.common.keys;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class KeyPairTextTest {
    @Test
    void hidesSecretsInToString() {
        assertThat(new KeyPairText("hunter2", "public").toString())
                .contains("KeyPairText")
                .doesNotContain("hunter2");
    }
}
