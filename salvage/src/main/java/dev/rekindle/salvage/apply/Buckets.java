package dev.rekindle.salvage.apply;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.bbolt.Bucket;
import dev.rekindle.bbolt.Cursor;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.snapshot.SnapshotFile;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the buckets of etcd's db, and converts their values. */
public final class Buckets {
    public static final ByteString CONSISTENT_INDEX = ByteString.copyFromUtf8("consistent_index");
    public static final ByteString TERM = ByteString.copyFromUtf8("term");

    private Buckets() {}

    /** Returns bucket {@code key}, which every db of etcd has. */
    public static Bucket rows(SnapshotFile file) throws IOException {
        return file.bbolt()
                .root()
                .bucket("key".getBytes(StandardCharsets.US_ASCII))
                .orElseThrow(() -> SnapshotCorruptException.corrupt(SnapshotCorruptException.Kind.BUCKET, "root page")
                        .page(file.bbolt().meta().root())
                        .expected("etcd's buckets")
                        .found("no bucket key"));
    }

    /** Copies a small bucket into a new map. A missing bucket is empty. */
    public static Map<ByteString, ByteString> read(SnapshotFile file, String name) throws IOException {
        return read(file.bbolt(), name);
    }

    /** Copies a small bucket of a file that may have no readable keys. */
    public static Map<ByteString, ByteString> read(BboltFile file, String name) throws IOException {
        var entries = new HashMap<ByteString, ByteString>();
        Optional<Bucket> bucket = file.root().bucket(name.getBytes(StandardCharsets.US_ASCII));
        if (bucket.isPresent()) {
            for (Cursor cursor = bucket.get().cursor(); cursor.next(); ) {
                entries.put(bytes(cursor.key()), bytes(cursor.value()));
            }
        }
        return entries;
    }

    public static ByteString bytes(MemorySegment segment) {
        return UnsafeByteOperations.unsafeWrap(segment.toArray(ValueLayout.JAVA_BYTE));
    }

    /** Decodes eight bytes, big-endian. Anything else is 0. */
    public static long number(@Nullable ByteString value) {
        return value == null || value.size() != Long.BYTES
                ? 0
                : value.asReadOnlyByteBuffer().getLong();
    }

    public static ByteString number(long value) {
        return ByteString.copyFrom(
                ByteBuffer.allocate(Long.BYTES).putLong(value).array());
    }
}
