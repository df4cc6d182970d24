package dev.rekindle.snapshot.packed;

import java.io.IOException;
import java.io.Serial;

/**
 * Signals that a packed file is damaged or does not contain a snapshot. The message is a clause about the file,
 * followed by a semicolon and the next step.
 */
public final class PackedFileException extends IOException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final String expected;
    private final String found;

    PackedFileException(String message, String expected, String found) {
        super(message);
        this.expected = expected;
        this.found = found;
    }

    PackedFileException(String message, IOException cause) {
        super(message, cause);
        this.expected = "";
        this.found = "";
    }

    /** Returns the expected value; empty if there is nothing to compare. */
    public String expected() {
        return expected;
    }

    /** Returns the actual value. */
    public String found() {
        return found;
    }
}
