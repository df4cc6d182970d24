package dev.rekindle.snapshot;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * Feeds a local file to a {@link SnapshotScanner} in one sequential pass. The calling thread reads and checks the
 * pages, and a second thread hashes. Large sequential reads suit disks and a small page cache. Needs a few buffers in
 * addition to the scanner's memory.
 */
final class FileScan implements AutoCloseable {
    /** The buffer ring fits in the CPU caches. It is off-heap, which saves a copy on each channel read. */
    private static final int BUFFERS = 16;

    private static final int BUFFER_BYTES = 256 << 10;

    private final SnapshotScanner scanner;
    private final BlockingQueue<ByteBuffer> free = new ArrayBlockingQueue<>(BUFFERS);
    private final BlockingQueue<ByteBuffer> filled = new ArrayBlockingQueue<>(BUFFERS + 1);
    private final Thread digest;

    private FileScan(ScanOptions options) {
        this.scanner = new SnapshotScanner(options);
        for (int i = 0; i < BUFFERS; i++) {
            free.add(AlignedBuffers.allocate(BUFFER_BYTES));
        }
        this.digest = Thread.ofPlatform().name("snapshot-digest").daemon().start(this::digest);
    }

    /** Scans the whole file. */
    static SnapshotReport of(Path path, ScanOptions options, ScanProgress progress) throws IOException {
        try (var scan = new FileScan(options);
                FileChannel channel = FileChannel.open(path, StandardOpenOption.READ);
                ReadAhead ahead = ReadAhead.of(path, channel.size())) {
            return scan.run(channel, ahead, progress);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            var failure = new InterruptedIOException("interrupted while scanning " + path);
            failure.initCause(stopped);
            throw failure;
        }
    }

    private SnapshotReport run(FileChannel channel, ReadAhead ahead, ScanProgress progress)
            throws IOException, InterruptedException {
        long total = channel.size();
        long done = 0;
        while (true) {
            ByteBuffer buffer = free.take().clear();
            ahead.reading(done);
            fill(channel, buffer);
            done += buffer.position();
            if (!buffer.flip().hasRemaining()) {
                break;
            }
            filled.put(buffer.duplicate());
            scanner.updatePages(buffer.duplicate());
            progress.read(done, Math.max(done, total));
        }
        filled.put(ByteBuffer.allocate(0));
        digest.join();
        return scanner.finish();
    }

    private static void fill(FileChannel channel, ByteBuffer buffer) throws IOException {
        int count = 0;
        while (count >= 0 && buffer.hasRemaining()) {
            count = channel.read(buffer);
        }
    }

    /**
     * Hashes until an empty buffer arrives. A hashed buffer can be freed at once, because only the reader reuses it,
     * and only after it has finished with it.
     */
    private void digest() {
        try {
            for (ByteBuffer buffer = filled.take(); buffer.hasRemaining(); buffer = filled.take()) {
                scanner.updateDigest(buffer.duplicate());
                free.put(buffer);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops the digest thread and waits for it, which never takes long. */
    @Override
    public void close() {
        digest.interrupt();
        boolean interrupted = false;
        while (digest.isAlive()) {
            try {
                digest.join();
            } catch (InterruptedException again) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
