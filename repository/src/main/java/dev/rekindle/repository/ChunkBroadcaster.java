package dev.rekindle.repository;

import dev.rekindle.common.stream.Pipeline;
import dev.rekindle.common.stream.Stage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.LongConsumer;

/** Sends the bytes of a backup through a {@link Pipeline}. */
public final class ChunkBroadcaster {
    private static final int CHUNK_BYTES = 256 << 10;
    private static final int CHUNKS = 16;

    private ChunkBroadcaster() {}

    /** Supplies the bytes. */
    @FunctionalInterface
    public interface Source {
        /** Blocks until bytes are available and returns how many were read, or -1 at the end. */
        int read(ByteBuffer target) throws IOException;
    }

    /**
     * Sends the whole source and waits until every stage has consumed it.
     *
     * @param progress receives the total bytes sent, on the calling thread
     */
    public static void sendAll(Source source, Map<String, Stage> stages, LongConsumer progress) throws IOException {
        try (var pipeline = new Pipeline(stages, CHUNKS, () -> ByteBuffer.allocate(CHUNK_BYTES))) {
            try {
                while (fill(pipeline.next(), source)) {
                    pipeline.submit();
                    progress.accept(pipeline.submitted());
                }
                pipeline.finish();
            } catch (InterruptedException e) {
                // The pipeline sees this when it is closed, and interrupts its stages.
                Thread.currentThread().interrupt();
                throw new BackupException(BackupException.Reason.CANCELLED, "interrupted; nothing was stored", e);
            }
        }
    }

    /** Returns whether the source had any more bytes. */
    private static boolean fill(ByteBuffer chunk, Source source) throws IOException {
        int count = 0;
        while (count >= 0 && chunk.hasRemaining()) {
            count = source.read(chunk);
        }
        return chunk.position() > 0;
    }
}
