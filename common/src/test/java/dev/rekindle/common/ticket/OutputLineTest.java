package dev.rekindle.common.ticket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.common.ticket.OutputLine.NumberField;
import dev.rekindle.common.ticket.OutputLine.TextField;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutputLineTest {
    @Test
    void readsWhatItWrote() {
        var hash = new OutputLine.RestoredHash("0000beef", 12, -1);
        var aside = List.of(new OutputLine.SetAside("/data/\"old\"", 7));
        var kept = List.of(new OutputLine.Kept("archive-a", ".rekindle", 9));
        OutputLine written = OutputLine.builder()
                .put(TextField.MESSAGE, "two\nlines")
                .put(NumberField.LIVE_KEYS, Long.MAX_VALUE)
                .restoredHash(hash)
                .setAside(aside)
                .kept(kept)
                .build();

        OutputLine read = OutputLine.last("earlier output\n" + written + "\n");

        assertThat(read.text(TextField.MESSAGE)).isEqualTo("two\nlines");
        assertThat(read.number(NumberField.LIVE_KEYS)).contains(Long.MAX_VALUE);
        assertThat(read.restoredHash()).contains(hash);
        assertThat(read.setAside()).isEqualTo(aside);
        assertThat(read.kept()).isEqualTo(kept);
    }

    @Test
    void ignoresFieldsOfAnotherType() {
        OutputLine read = OutputLine.last(
                "{\"message\":1,\"revision\":\"2\",\"bytes\":1e99,\"restoredHashKv\":{\"hash\":\"no\"},\"setAside\":{},\"kept\":[3]}");

        assertThat(read.text(TextField.MESSAGE)).isEmpty();
        assertThat(read.number(NumberField.REVISION)).isEmpty();
        assertThat(read.number(NumberField.BYTES)).isEmpty();
        assertThat(read.restoredHash()).isEmpty();
        assertThat(read.setAside()).isEmpty();
        assertThat(read.kept()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "panic", "[1]", "{\"message\":\"cut off", "{\"event\":\"end\"}\nKilled"})
    void isEmptyWithoutAnObjectInTheLastLine(String output) {
        assertThat(OutputLine.last(output).isEmpty()).isTrue();
    }
}
