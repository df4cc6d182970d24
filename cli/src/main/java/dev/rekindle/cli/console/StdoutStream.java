package dev.rekindle.cli.console;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** Wraps stdout to track whether anything was written and to distinguish a closed pipe from other failures. */
final class StdoutStream extends FilterOutputStream {
    private boolean written;

    StdoutStream(OutputStream target) {
        super(target);
    }

    boolean written() {
        return written;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        try {
            out.write(bytes, offset, length);
            written = true;
        } catch (IOException e) {
            throw OutputClosedException.translate(e);
        }
    }

    @Override
    public void flush() throws IOException {
        try {
            out.flush();
        } catch (IOException e) {
            throw OutputClosedException.translate(e);
        }
    }
}
