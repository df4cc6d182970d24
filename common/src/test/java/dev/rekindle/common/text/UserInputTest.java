package dev.rekindle.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UserInputTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "eu-west-1\r",
                "eu-west-1\r\n",
                "\uFEFFeu-west-1",
                " eu-west-1\u00A0",
                "\"eu-west-1\"",
                "'eu-west-1' ",
                "eu-west-1\u200B"
            })
    void stripsWhiteSpaceAndQuotes(String text) {
        assertThat(UserInput.value(text)).isEqualTo("eu-west-1");
    }

    @Test
    void keepsSpacesAndQuotesInPassword() {
        assertThat(UserInput.withoutLineEnd("\uFEFF \"two words\" \r\n")).isEqualTo(" \"two words\" ");
    }

    @Test
    void decodesByByteOrderMark() {
        for (Charset charset :
                new Charset[] {StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE}) {
            assertThat(UserInput.decode("\uFEFFgrün".getBytes(charset)))
                    .as(charset.name())
                    .isEqualTo("grün");
        }
        assertThat(UserInput.decode("grün".getBytes(StandardCharsets.UTF_8))).isEqualTo("grün");
    }
}
