package dev.rekindle.cli.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class EtcdctlVariablesTest {
    @Test
    void hidesSecretsInToString() {
        assertThat(new EtcdctlVariables(Map.of("ETCDCTL_PASSWORD", "hunter2")).toString())
                .contains("ETCDCTL_PASSWORD")
                .doesNotContain("hunter2");
    }
}
