package dev.rekindle.cli.terminal;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;

/** The result of a command, printable as text or JSON. */
public interface CommandOutput {
    /** Writes lines that end with {@code \n}. */
    void writeText(TextOutput out) throws IOException;

    /** Writes exactly one JSON object, with a stable field order. */
    void writeJson(JsonGenerator json) throws IOException;
}
