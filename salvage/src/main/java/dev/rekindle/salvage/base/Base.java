package dev.rekindle.salvage.base;

import com.google.protobuf.ByteString;
import dev.rekindle.bbolt.Bucket;
import dev.rekindle.bbolt.Meta;
import dev.rekindle.bbolt.PageLayout;
import dev.rekindle.bbolt.PositionalSource;
import dev.rekindle.bbolt.internal.LeafEntry;
import dev.rekindle.bbolt.internal.PageEncoder;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestContent;
import dev.rekindle.salvage.apply.Buckets;
import dev.rekindle.salvage.wal.RaftEntry;
import dev.rekindle.snapshot.SnapshotFile;
import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A database to which the entries after its index are applied.
 *
 * @param index of the last entry that it has applied
 * @param term of that entry; 0 if it is not stored, as before etcd 3.5
 */
public record Base(Kind kind, String name, SnapshotFile file, long index, long term, Optional<Manifest> manifest)
        implements Closeable {
    /** In the order of preference. */
    public enum Kind {
        BACKUP,
        /** The backup from which the member was restored, with the changes of that restore. */
        RESTORED,
        EMPTY,
        DATABASE,
        CARVED;

        @Override
        public String toString() {
            return ManifestContent.kebabCase(this);
        }
    }

    /** The root buckets of etcd 3.4 to 3.7, in byte order. */
    static final List<String> BUCKETS = List.of(
            "alarm", "auth", "authRoles", "authUsers", "cluster", "key", "lease", "members", "members_removed", "meta");

    static final int DEFAULT_PAGE_SIZE = 4096;

    /** Reads the position of a file, which the result closes. */
    public static Base of(Kind kind, String name, SnapshotFile file, Optional<Manifest> manifest) throws IOException {
        try {
            Bucket _ = Buckets.rows(file);
            Map<ByteString, ByteString> meta = Buckets.read(file, "meta");
            return new Base(
                    kind,
                    name,
                    file,
                    Math.clamp(Buckets.number(meta.get(Buckets.CONSISTENT_INDEX)), 0, RaftEntry.MAX_INDEX),
                    Buckets.number(meta.get(Buckets.TERM)),
                    manifest);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Returns the database with which a new etcd starts. */
    public static Base empty() throws IOException {
        MemorySegment bucket = PageEncoder.inlineBucket(0, List.of());
        MemorySegment root = PageEncoder.leaf(
                2,
                DEFAULT_PAGE_SIZE,
                BUCKETS.stream().map(name -> LeafEntry.bucket(name, bucket)).toList());
        byte[] bytes = ByteBuffer.allocate(3 * DEFAULT_PAGE_SIZE)
                .position(2 * DEFAULT_PAGE_SIZE)
                .put(root.asByteBuffer())
                .array();
        var pages = new PositionalSource() {
            @Override
            public long size() {
                return bytes.length;
            }

            @Override
            public byte[] read(long position, int length) {
                return Arrays.copyOfRange(bytes, (int) position, (int) Math.min(bytes.length, position + length));
            }

            @Override
            public void close() {}
        };
        var meta = new Meta(DEFAULT_PAGE_SIZE, 2, 0, PageLayout.NO_FREELIST, 3, 0);
        return of(Kind.EMPTY, "an empty db", SnapshotFile.open(new MetaOverlay(pages, meta)), Optional.empty());
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
