package dev.rekindle.cli.terminal;

import java.io.IOException;
import java.util.Locale;

/** Signals that the reader has closed stdout, as {@code head} does. This is not a failure. */
public final class OutputClosedException extends IOException {
    private static final long serialVersionUID = 1L;

    private OutputClosedException(IOException cause) {
        super(cause);
    }

    /**
     * Translates a stdout failure to this exception if the reader is gone. Other failures, such as a full disk, get a
     * prefix.
     */
    static IOException translate(IOException failure) {
        String text = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
        boolean gone =
                text.contains("broken pipe") || text.contains("pipe closed") || text.contains("connection reset");
        return gone ? new OutputClosedException(failure) : new IOException("stdout: " + failure.getMessage(), failure);
    }
}
