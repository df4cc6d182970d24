package dev.rekindle.bbolt.internal;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.zip.ZipException;

/** Decodes the output of Go's {@code compress/lzw}: GIF's codes of 9 to 12 bits, least significant bit first, without a header. */
public final class LzwInputStream extends InputStream {
    private static final int CLEAR = 256;
    private static final int END = 257;
    private static final int MAX_CODES = 1 << 12;

    private final InputStream in;
    private final byte[][] words = new byte[MAX_CODES][];
    private int nextCode = END + 1;
    private byte[] word = {};
    private int position;
    private int bits;
    private int bitCount;
    private boolean ended;

    /** Reads single bytes, so the input should be buffered. */
    public LzwInputStream(InputStream in) {
        this.in = in;
        Arrays.setAll(words, code -> new byte[] {(byte) code});
    }

    @Override
    public int read() throws IOException {
        return fill() ? Byte.toUnsignedInt(word[position++]) : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        int done = 0;
        while (done < length && fill()) {
            int count = Math.min(length - done, word.length - position);
            System.arraycopy(word, position, target, offset + done, count);
            position += count;
            done += count;
        }
        return done == 0 && length > 0 ? -1 : done;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }

    private boolean fill() throws IOException {
        while (position == word.length && !ended) {
            int code = readCode();
            position = 0;
            if (code == CLEAR || code == END) {
                ended = code == END;
                nextCode = END + 1;
                word = new byte[0];
                continue;
            }
            if (word.length > 0 && nextCode < MAX_CODES) {
                // The new word may be the very one that the code names.
                words[nextCode] = Arrays.copyOf(word, word.length + 1);
                words[nextCode++][word.length] = words[code][0];
            }
            if (code >= nextCode) {
                throw new ZipException("undefined LZW code");
            }
            word = words[code];
        }
        return !ended;
    }

    private int readCode() throws IOException {
        int width = Integer.SIZE - Integer.numberOfLeadingZeros(Math.min(nextCode, MAX_CODES - 1));
        for (; bitCount < width; bitCount += Byte.SIZE) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("LZW data without an end");
            }
            bits |= next << bitCount;
        }
        int code = bits & ((1 << width) - 1);
        bits >>>= width;
        bitCount -= width;
        return code;
    }
}
