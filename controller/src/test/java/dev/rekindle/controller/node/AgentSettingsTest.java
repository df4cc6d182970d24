package dev.rekindle.controller.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class AgentSettingsTest {
    @Test
    void requiresNodeName() {
        assertThat(AgentSettings.from(Map.of("REKINDLE_NODE_NAME", "m1")).node())
                .isEqualTo("m1");
        assertThatThrownBy(() -> AgentSettings.from(Map.of())).hasMessageContaining("REKINDLE_NODE_NAME is not set");
    }
}
