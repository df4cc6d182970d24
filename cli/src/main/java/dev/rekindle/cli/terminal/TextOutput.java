package dev.rekindle.cli.terminal;

import java.io.IOException;
import java.io.Writer;

/** Writes text to stdout. */
public final class TextOutput {
    private final Writer writer;

    TextOutput(Writer writer) {
        this.writer = writer;
    }

    /** Writes one line. */
    public void line(String text) throws IOException {
        writer.write(text);
        writer.write('\n');
    }

    /** Writes text without adding a line feed. */
    public void raw(String text) throws IOException {
        writer.write(text);
    }
}
