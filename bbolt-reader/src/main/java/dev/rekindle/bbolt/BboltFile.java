package dev.rekindle.bbolt;

import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.LENGTH;
import static dev.rekindle.bbolt.SnapshotCorruptException.corrupt;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A read-only bbolt file of any size. Opening reads the meta pages and checks the length. Each page is checked when it
 * is read, and {@link StructureCheck} checks all of them. Bytes after the last page, such as a snapshot's trailer, are
 * ignored.
 *
 * <p>The file is never written or locked. Pages are read into the heap with positional reads and a bounded cache, so a
 * shrinking file or a failing disk causes an exception ({@link SnapshotCorruptException.Kind#CHANGED}, {@code
 * IOException}). Concurrent <em>writes</em> by another program may appear as any kind of damage: for a running etcd,
 * read a snapshot and never its {@code db}.
 *
 * <p>Thread-safe. Interrupting a reading thread closes the file, as {@link FileChannel} specifies.
 */
public final class BboltFile implements AutoCloseable {
    private final Optional<Path> path;
    private final PositionalSource source;
    private final long size;
    private final MetaPages metas;
    private final PageReader reads;

    private BboltFile(Optional<Path> path, PositionalSource source, long size, MetaPages metas) {
        this.path = path;
        this.source = source;
        this.size = size;
        this.metas = metas;
        this.reads = new PageReader(source, metas.chosen());
    }

    /**
     * Opens a file.
     *
     * @throws SnapshotCorruptException if it is not a bbolt file, or is shorter than its meta page declares
     * @throws IOException if it cannot be read
     */
    public static BboltFile open(Path path) throws IOException {
        return open(Optional.of(path), FileSource.open(path));
    }

    /**
     * Opens a file that is not on the local disk, such as an object in a store. Reads pages on demand.
     *
     * @param source closed with the file, or if opening fails
     * @throws SnapshotCorruptException if it is not a bbolt file, or is shorter than its meta page declares
     * @throws IOException if it cannot be read
     */
    public static BboltFile open(PositionalSource source) throws IOException {
        return open(Optional.empty(), source);
    }

    private static BboltFile open(Optional<Path> path, PositionalSource source) throws IOException {
        try {
            long size = source.size();
            MetaPages metas = MetaPages.read(head(source, size));
            if (size < metas.chosen().length()) {
                throw corrupt(LENGTH, "file size")
                        .expected("at least " + metas.chosen().length() + " bytes, "
                                + metas.chosen().highWaterMark() + " pages of "
                                + metas.chosen().pageSize())
                        .found(size + " bytes");
            }
            return new BboltFile(path, source, size, metas);
        } catch (IOException | RuntimeException failure) {
            try {
                source.close();
            } catch (IOException second) {
                failure.addSuppressed(second);
            }
            throw failure;
        }
    }

    /**
     * Returns the path passed to {@link #open(Path)}.
     *
     * @throws IllegalStateException if it was opened from another source
     */
    public Path path() {
        return path.orElseThrow(() -> new IllegalStateException("the file was not opened by a path"));
    }

    /** Returns the file's size when it was opened, including any bytes after the last page. */
    public long size() {
        return size;
    }

    /** Returns the bytes of the file. Closing them closes it. */
    public PositionalSource source() {
        return source;
    }

    /** Returns the active meta. */
    public Meta meta() {
        return metas.chosen();
    }

    /** Returns both metas. */
    public MetaPages metas() {
        return metas;
    }

    /** Returns the root bucket. */
    public Bucket root() {
        return Bucket.root(reads);
    }

    /** Reads one page with its overflow, and checks its header. */
    public Page page(long id) throws IOException {
        return reads.page(id);
    }

    @Override
    public void close() throws IOException {
        source.close();
    }

    @Override
    public String toString() {
        return path.map(Path::toString).orElse("bbolt file") + " (" + size + " bytes, " + meta() + ")";
    }

    PageReader reads() {
        return reads;
    }

    private static MemorySegment head(PositionalSource source, long size) throws IOException {
        return MemorySegment.ofArray(source.read(0, (int) Math.min(size, MetaPages.HEAD_BYTES)))
                .asReadOnly();
    }
}
