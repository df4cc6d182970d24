package dev.rekindle.testing;

import java.util.BitSet;
import java.util.stream.IntStream;

/** Writes the format of etcd-druid's {@code .Z} files, without making anything smaller. */
public final class Lzw {
    private static final int CLEAR = 256;
    private static final int END = 257;
    private static final int WIDTH = 9;

    private Lzw() {}

    /** Encodes each byte as itself, and clears the table before the codes would widen. */
    public static byte[] pack(byte[] content) {
        int[] codes = IntStream.concat(
                        IntStream.range(0, content.length)
                                .flatMap(i -> i % 200 == 0
                                        ? IntStream.of(CLEAR, content[i] & 0xff)
                                        : IntStream.of(content[i] & 0xff)),
                        IntStream.of(END))
                .toArray();
        var bits = new BitSet();
        for (int bit = 0; bit < codes.length * WIDTH; bit++) {
            bits.set(bit, ((codes[bit / WIDTH] >> (bit % WIDTH)) & 1) == 1);
        }
        return bits.toByteArray();
    }
}
