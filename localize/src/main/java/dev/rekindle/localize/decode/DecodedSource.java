package dev.rekindle.localize.decode;

import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.failure.SnapshotRefusedException;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.localize.source.SnapshotStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

/**
 * The snapshot in an encoded object. The stream ends normally only if the object is complete, authentic, and has the
 * declared stored and decoded sizes; otherwise it throws.
 */
public record DecodedSource(SnapshotSource stored, Encoding encoding) implements SnapshotSource {
    @Override
    public SnapshotStream open() throws RestoreException, IOException, InterruptedException {
        SnapshotStream source = stored.open();
        try {
            return decode(source);
        } catch (RestoreException | RuntimeException e) {
            source.close();
            throw e;
        }
    }

    private SnapshotStream decode(SnapshotStream source) throws SnapshotRefusedException {
        String name = describe();
        if (source.size().isPresent() && encoding.storedSize().isPresent()) {
            DigestCheckedStream.requireSize(
                    name,
                    "stored size",
                    encoding.storedSize().getAsLong(),
                    source.size().getAsLong());
        }
        SnapshotStream stream = new DigestCheckedStream(name, encoding.storedSize(), encoding.storedSha256(), source);
        if (encoding.encryption().isPresent()) {
            stream = new DecryptingStream(name, stream, encoding.encryption().get());
        }
        if (encoding.compression() == Encoding.Compression.GZIP) {
            stream = new InflatingStream(name, stream);
        }
        return new SizeCheckedStream(name, encoding.plainSize(), stream);
    }

    @Override
    public String describe() {
        return stored.describe();
    }

    /** Passes exactly the declared number of bytes, because a small object can decode to more than any volume holds. */
    private static final class SizeCheckedStream implements SnapshotStream {
        private final String name;
        private final long declared;
        private final SnapshotStream decoded;
        private long passed;

        SizeCheckedStream(String name, long declared, SnapshotStream decoded) {
            this.name = name;
            this.declared = declared;
            this.decoded = decoded;
        }

        @Override
        public OptionalLong size() {
            return OptionalLong.of(declared);
        }

        @Override
        public int read(ByteBuffer target) throws RestoreException, IOException, InterruptedException {
            int start = target.position();
            ByteBuffer allowed = target.slice(start, (int) Math.min(target.remaining(), declared - passed + 1));
            int count = decoded.read(allowed);
            if (count < 0) {
                DigestCheckedStream.requireSize(name, "decoded size", declared, passed);
                return -1;
            }
            passed += count;
            if (passed > declared) {
                throw new SnapshotRefusedException(
                        Reason.SIZE_MISMATCH,
                        name + ": decodes to more than the " + declared
                                + " bytes that its manifest declares; it is not that snapshot, so reading stopped",
                        Long.toString(declared),
                        "more");
            }
            target.position(start + count);
            return count;
        }

        @Override
        public void close() throws IOException {
            decoded.close();
        }
    }
}
