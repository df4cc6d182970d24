package dev.rekindle.objectstore.url;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class StoreEnvironmentTest {
    @Test
    void hidesSecretsInToString() {
        assertThat(new StoreEnvironment(Map.of("AWS_SECRET_ACCESS_KEY", "hunter2")).toString())
                .contains("AWS_SECRET_ACCESS_KEY")
                .doesNotContain("hunter2");
    }
}
