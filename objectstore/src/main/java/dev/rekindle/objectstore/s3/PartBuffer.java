package dev.rekindle.objectstore.s3;

import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import software.amazon.awssdk.core.sync.RequestBody;

/**
 * Buffers one part. Starts small, because most objects are manifests of a few KiB. Then grows to full size in two steps,
 * because gradual growth would leave as much again in long-lived garbage.
 */
final class PartBuffer {
    private static final int INITIAL_BYTES = 64 << 10;

    private final int capacity;
    private final CRC32C crc = new CRC32C();
    private byte[] bytes;
    private int length;

    PartBuffer(int capacity) {
        this.capacity = capacity;
        this.bytes = new byte[Math.min(INITIAL_BYTES, capacity)];
    }

    /** Copies as many bytes as fit. */
    void fill(ByteBuffer source) {
        int count = Math.min(source.remaining(), capacity - length);
        if (length + count > bytes.length) {
            // The first step is exact, for an object that is written at once.
            bytes = Arrays.copyOf(bytes, bytes.length == INITIAL_BYTES ? length + count : capacity);
        }
        source.get(bytes, length, count);
        crc.update(bytes, length, count);
        length += count;
    }

    boolean isFull() {
        return length == capacity;
    }

    /** Empties the buffer and keeps its memory. */
    void clear() {
        crc.reset();
        length = 0;
    }

    long crc32c() {
        return crc.getValue();
    }

    String md5() {
        return S3Checksums.md5(bytes, length);
    }

    /** Returns a repeatable body without copying. The buffer must not change until the request ends. */
    RequestBody body(String contentType) {
        byte[] content = bytes;
        int size = length;
        return RequestBody.fromContentProvider(() -> new ByteArrayInputStream(content, 0, size), size, contentType);
    }
}
