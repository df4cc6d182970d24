package dev.rekindle.localize;

import dev.rekindle.localize.disk.DiskFile;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.source.SnapshotStream;
import dev.rekindle.localize.stream.Pipeline;
import dev.rekindle.localize.stream.PipelineSizes;
import dev.rekindle.localize.stream.Stage;
import dev.rekindle.snapshot.SnapshotScanner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;

/** Copies a snapshot from its source to the database file in one pass, hashing and checking it on the way. */
final class DatabaseTransfer {
    private final DiskSteps steps;
    private final SnapshotScanner scanner;
    private final Progress progress;

    DatabaseTransfer(DiskSteps steps, SnapshotScanner scanner, Progress progress) {
        this.steps = steps;
        this.scanner = scanner;
        this.progress = progress;
    }

    /**
     * Copies the stream and returns the byte count. Stops at most one chunk past {@code limit}. On return the scanner
     * has seen every copied byte and the file contains them, but nothing is durable yet.
     */
    long run(SnapshotStream stream, DiskFile database, OptionalLong limit, PipelineSizes shape)
            throws RestoreException, IOException, InterruptedException {
        var writeBack = new BackgroundFlusher(database, shape.flushBytes());
        Map<String, Stage> stages = new LinkedHashMap<>();
        stages.put("digest", (bytes, _) -> scanner.updateDigest(bytes));
        stages.put("pages", (bytes, _) -> scanner.updatePages(bytes));
        stages.put("write", (bytes, position) -> write(database, bytes, position, writeBack));
        try {
            long moved = copy(stream, stages, limit, shape);
            writeBack.await();
            return moved;
        } catch (RestoreException | IOException | InterruptedException | RuntimeException | Error e) {
            awaitFlush(writeBack, e);
            throw e;
        }
    }

    private long copy(SnapshotStream stream, Map<String, Stage> stages, OptionalLong limit, PipelineSizes shape)
            throws RestoreException, IOException, InterruptedException {
        OptionalLong size = stream.size();
        try (Pipeline pipeline = new Pipeline(stages, shape)) {
            boolean more = true;
            while (more) {
                ByteBuffer chunk = pipeline.next();
                more = fill(stream, chunk);
                pipeline.submit();
                progress.read(pipeline.submitted(), size);
                more = more && (limit.isEmpty() || pipeline.submitted() <= limit.getAsLong());
            }
            pipeline.finish();
            return pipeline.submitted();
        }
    }

    /** Waits for a running flush, because the file is closed or deleted next. */
    private static void awaitFlush(BackgroundFlusher writeBack, Throwable failure) {
        try {
            writeBack.await();
        } catch (IOException | RuntimeException | Error e) {
            failure.addSuppressed(e);
        }
    }

    private static boolean fill(SnapshotStream stream, ByteBuffer chunk)
            throws RestoreException, IOException, InterruptedException {
        while (chunk.hasRemaining()) {
            if (stream.read(chunk) < 0) {
                return false;
            }
        }
        return true;
    }

    private void write(DiskFile database, ByteBuffer bytes, long position, BackgroundFlusher writeBack)
            throws IOException {
        long end = position + bytes.remaining();
        steps.hook().hit(CrashPoint.WRITE_DATABASE);
        database.write(bytes, position);
        if (writeBack.isDue(position, end)) {
            steps.hook().hit(CrashPoint.FLUSH_DATABASE);
            writeBack.start();
        }
    }
}
