package dev.rekindle.node.controlplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class NodeRootTest {
    /** The libraries set these limits, and the documentation states them. */
    @Test
    void limitsYaml() throws IOException {
        String line = "- " + "x".repeat(1021) + "\n";

        assertThat(parse(line.repeat(3 * 1024 - 1)).size()).isEqualTo(3 * 1024 - 1);
        assertThatThrownBy(() -> parse(line.repeat(3 * 1024 + 2))).isInstanceOf(IOException.class);
        assertThat(parse("[".repeat(1000) + "]".repeat(1000)).isArray()).isTrue();
        assertThatThrownBy(() -> parse("[".repeat(1001) + "]".repeat(1001))).isInstanceOf(IOException.class);
        assertThat(parse("a: &list [1, 2]\nb: *list").path("b").isArray()).isFalse();
    }

    private static JsonNode parse(String text) throws IOException {
        return NodeRoot.parseYaml(text.getBytes(StandardCharsets.UTF_8), "file");
    }
}
