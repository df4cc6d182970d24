package dev.rekindle.localize.decode;

import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.failure.SnapshotRefusedException;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.localize.source.SnapshotStream;
import dev.rekindle.snapshot.packed.FileKind;
import dev.rekindle.snapshot.packed.UnpackedStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A snapshot that another tool may have compressed. There is no manifest, so the format is detected from the first
 * bytes. gzip, zlib, LZW and zip are unpacked while streaming. Other formats are rejected with the command that unpacks
 * them. A plain snapshot passes through.
 *
 * @param storedSha256 the digest of the stored bytes as 64 hexadecimal digits, if known
 */
public record UnpackedSource(SnapshotSource stored, Optional<String> storedSha256) implements SnapshotSource {

    /** Creates a source without an expected digest. */
    public static UnpackedSource of(SnapshotSource stored) {
        return new UnpackedSource(stored, Optional.empty());
    }

    @Override
    public SnapshotStream open() throws RestoreException, IOException, InterruptedException {
        SnapshotStream object = stored.open();
        try {
            SnapshotStream whole = storedSha256.isEmpty()
                    ? object
                    : new DigestCheckedStream(describe(), OptionalLong.empty(), storedSha256, object);
            ByteBuffer start = ByteBuffer.allocate(FileKind.BYTES);
            while (start.hasRemaining() && whole.read(start) >= 0) {
                // One read may deliver a single byte.
            }
            start.flip();
            var from = new ResumedStream(start, whole);
            if (UnpackedStream.canUnpack(bytes(start))) {
                return UnpackingStream.open(describe(), from);
            }
            Optional<FileKind> kind = FileKind.of(bytes(start));
            if (kind.isPresent()) {
                throw new SnapshotRefusedException(
                        Reason.SNAPSHOT_CORRUPT,
                        describe() + ": is " + kind.get().what() + "; "
                                + kind.get().advice(),
                        "an etcd snapshot",
                        kind.get().toString());
            }
            return from;
        } catch (RestoreException | IOException | InterruptedException | RuntimeException e) {
            object.close();
            throw e;
        }
    }

    private static byte[] bytes(ByteBuffer start) {
        var bytes = new byte[start.remaining()];
        start.get(start.position(), bytes);
        return bytes;
    }

    @Override
    public String describe() {
        return stored.describe();
    }

    /** A stream that replays the first bytes, which were already read. */
    private record ResumedStream(ByteBuffer start, SnapshotStream rest) implements SnapshotStream {
        @Override
        public OptionalLong size() {
            return rest.size();
        }

        @Override
        public int read(ByteBuffer target) throws RestoreException, IOException, InterruptedException {
            if (!start.hasRemaining()) {
                return rest.read(target);
            }
            int count = Math.min(start.remaining(), target.remaining());
            target.put(start.slice(start.position(), count));
            start.position(start.position() + count);
            return count;
        }

        @Override
        public void close() throws IOException {
            rest.close();
        }
    }
}
