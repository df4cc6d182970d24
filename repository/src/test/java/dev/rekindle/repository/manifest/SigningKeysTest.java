package dev.rekindle.repository.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SigningKeysTest {
    @Test
    void hidesSecretsInToString() {
        assertThat(new SigningKeys("key-1", "hunter2", "public").toString())
                .contains("key-1")
                .doesNotContain("hunter2");
    }
}
