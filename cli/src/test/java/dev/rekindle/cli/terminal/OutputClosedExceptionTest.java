package dev.rekindle.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class OutputClosedExceptionTest {
    @Test
    void distinguishesClosedReaderFromFullDisk() {
        assertThat(OutputClosedException.translate(new IOException("Broken pipe")))
                .isInstanceOf(OutputClosedException.class);
        assertThat(OutputClosedException.translate(new IOException("No space left on device")))
                .isExactlyInstanceOf(IOException.class)
                .hasMessage("stdout: No space left on device");
    }
}
