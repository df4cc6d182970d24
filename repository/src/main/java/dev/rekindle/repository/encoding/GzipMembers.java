package dev.rekindle.repository.encoding;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import org.jspecify.annotations.Nullable;

/**
 * Compresses 1 MiB gzip members in parallel and writes them in order. Any gunzip reads the result as one file. A fixed
 * number of buffers bounds memory, so a slow target blocks the writer. Not thread-safe.
 *
 * <p>{@link #close()} flushes and closes the target; {@link #abandon()} only stops the threads.
 */
final class GzipMembers implements WritableByteChannel {
    static final int MEMBER_BYTES = 1 << 20;

    /** Chosen by measurement (docs/decisions/0005): etcd holds a read transaction open as long as a backup streams, so speed comes first. */
    static final int LEVEL = 1;

    private static final byte[] HEADER = {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 4, (byte) 0xff};
    private static final int TRAILER_BYTES = 8;
    /** Deflate stores what it cannot compress, at five bytes for each of its blocks of at least 16 KiB. */
    private static final int MAX_COMPRESSED_BYTES = MEMBER_BYTES + 5 * (MEMBER_BYTES / (16 << 10) + 1) + 64;

    private final WritableByteChannel target;
    private final ExecutorService workers;
    private final int members;
    private final ArrayDeque<Member> free = new ArrayDeque<>();
    private final ArrayDeque<Future<Member>> inFlight = new ArrayDeque<>();
    private @Nullable Member filling;
    private int allocated;
    private boolean open = true;
    private boolean empty = true;

    GzipMembers(WritableByteChannel target, int threads) {
        this.target = target;
        this.members = 2 * threads + 1;
        this.workers = Executors.newFixedThreadPool(
                threads, Thread.ofPlatform().name("backup-gzip-", 0).daemon().factory());
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        if (!open) {
            throw new ClosedChannelException();
        }
        int total = bytes.remaining();
        while (bytes.hasRemaining()) {
            Member member = filling == null ? next() : filling;
            filling = member;
            int count = Math.min(bytes.remaining(), member.content.remaining());
            member.content.put(bytes.slice(bytes.position(), count));
            bytes.position(bytes.position() + count);
            if (!member.content.hasRemaining()) {
                submit(member);
            }
        }
        return total;
    }

    private Member next() throws IOException {
        Member member = free.poll();
        if (member == null && allocated < members) {
            allocated++;
            return new Member();
        }
        if (member == null) {
            writeOldest();
            member = free.remove();
        }
        return member;
    }

    private void submit(Member member) {
        filling = null;
        empty = false;
        inFlight.add(workers.submit(member::compress));
    }

    private void writeOldest() throws IOException {
        try {
            Member member = inFlight.remove().get();
            while (member.compressed.hasRemaining()) {
                target.write(member.compressed);
            }
            member.content.clear();
            free.add(member);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            var interrupted = new InterruptedIOException("interrupted while compressing");
            interrupted.initCause(e);
            throw interrupted;
        } catch (ExecutionException e) {
            throw new IllegalStateException("compressing failed", e.getCause());
        }
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void close() throws IOException {
        if (!open) {
            return;
        }
        open = false;
        // An object without any member would not be gzip.
        if (filling != null || empty) {
            submit(filling == null ? next() : filling);
        }
        while (!inFlight.isEmpty()) {
            writeOldest();
        }
        abandon();
        target.close();
    }

    /** Stops the threads. Each finishes at most its current member. */
    void abandon() {
        open = false;
        workers.shutdownNow();
    }

    /** The input and output buffers of one gzip member, used by one thread at a time. */
    private static final class Member {
        private final ByteBuffer content = ByteBuffer.allocate(MEMBER_BYTES);
        private final ByteBuffer compressed = ByteBuffer.allocate(HEADER.length + MAX_COMPRESSED_BYTES + TRAILER_BYTES)
                .order(ByteOrder.LITTLE_ENDIAN);

        Member compress() {
            var crc = new CRC32();
            crc.update(content.flip());
            compressed.clear().put(HEADER);
            var deflater = new Deflater(LEVEL, true);
            try {
                deflater.setInput(content.rewind());
                deflater.finish();
                while (!deflater.finished()) {
                    if (!compressed.hasRemaining()) {
                        throw new IllegalStateException(
                                "deflate needs more than " + MAX_COMPRESSED_BYTES + " bytes for " + content.limit());
                    }
                    deflater.deflate(compressed);
                }
            } finally {
                deflater.end();
            }
            compressed.putInt((int) crc.getValue()).putInt(content.limit()).flip();
            return this;
        }
    }
}
