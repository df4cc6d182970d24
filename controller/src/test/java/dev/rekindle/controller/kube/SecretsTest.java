package dev.rekindle.controller.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SecretsTest {
    @Test
    void rejectsBlankValueAndShowsOnlyKeys() {
        var values =
                new Secrets.SecretValues("Secret a/b", Map.of("blank", new byte[] {'\n'}, "token", new byte[] {'x'}));

        assertThatThrownBy(() -> values.password("blank")).hasMessage("the value blank of Secret a/b is empty");
        assertThat(values).hasToString("Secret a/b[blank, token]");
    }
}
