package dev.rekindle.bbolt;

import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.BUCKET;
import static dev.rekindle.bbolt.SnapshotCorruptException.corrupt;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.Optional;

/**
 * A sorted map from keys to values and nested buckets. It is stored as a tree of pages, or inline as a single page
 * image in its parent's leaf. Cheap to create, because pages are read on demand. Immutable and thread-safe while its
 * {@link BboltFile} is open.
 */
public final class Bucket {
    /** The {@link #rootPage} of an inline bucket. */
    public static final long INLINE = 0;

    private final PageReader reads;
    private final long rootPage;
    private final long sequence;
    private final Optional<Page> image;

    private Bucket(PageReader reads, long rootPage, long sequence, Optional<Page> image) {
        this.reads = reads;
        this.rootPage = rootPage;
        this.sequence = sequence;
        this.image = image;
    }

    static Bucket root(PageReader reads) {
        return new Bucket(reads, reads.meta().root(), reads.meta().rootSequence(), Optional.empty());
    }

    /** Reads the bucket in the value of element {@code index} of a leaf. */
    static Bucket at(PageReader reads, Page leaf, int index) throws IOException {
        MemorySegment value = leaf.value(index);
        long offset = leaf.offset() + PageLayout.element(index);
        if (value.byteSize() < PageLayout.BUCKET_HEADER) {
            throw corrupt(BUCKET, "bucket header")
                    .page(leaf.id())
                    .offset(offset)
                    .expected("a value of at least " + PageLayout.BUCKET_HEADER + " bytes")
                    .found(value.byteSize() + " bytes");
        }
        long root = value.get(PageLayout.U64, PageLayout.BUCKET_ROOT);
        long sequence = value.get(PageLayout.U64, PageLayout.BUCKET_SEQUENCE);
        if (root != INLINE) {
            return new Bucket(reads, root, sequence, Optional.empty());
        }
        return new Bucket(reads, INLINE, sequence, Optional.of(image(leaf, offset, value)));
    }

    private static Page image(Page leaf, long offset, MemorySegment value) throws SnapshotCorruptException {
        MemorySegment bytes = value.asSlice(PageLayout.BUCKET_HEADER);
        if (bytes.byteSize() < PageLayout.PAGE_HEADER) {
            throw corrupt(BUCKET, "inline bucket")
                    .page(leaf.id())
                    .offset(offset)
                    .expected("a page image of at least " + PageLayout.PAGE_HEADER + " bytes")
                    .found(bytes.byteSize() + " bytes");
        }
        boolean plainLeaf = PageLayout.flags(bytes, 0) == PageLayout.FLAG_LEAF
                && PageLayout.pageId(bytes, 0) == 0
                && PageLayout.overflow(bytes, 0) == 0;
        if (!plainLeaf) {
            throw corrupt(BUCKET, "page header of an inline bucket")
                    .page(leaf.id())
                    .offset(offset)
                    .expected("a leaf with number 0 and no overflow")
                    .found("flags 0x%02x, number %s, overflow %d"
                            .formatted(
                                    PageLayout.flags(bytes, 0),
                                    Long.toUnsignedString(PageLayout.pageId(bytes, 0)),
                                    PageLayout.overflow(bytes, 0)));
        }
        return Page.of(0, new PageBytes.InMemory(offset, bytes));
    }

    /** Returns the root page of this bucket's tree, or {@link #INLINE}. Does not check that the page exists. */
    public long rootPage() {
        return rootPage;
    }

    /** Returns whether the bucket is stored inside its parent's leaf. */
    public boolean isInline() {
        return image.isPresent();
    }

    /** Returns the bucket's sequence, which etcd does not use. */
    public long sequence() {
        return sequence;
    }

    /** Returns the bucket's first page: the root of its tree, or the inline image. */
    public Page first() throws IOException {
        return image.isPresent() ? image.get() : reads.page(rootPage).requireTree();
    }

    /** Returns the nested bucket, or empty if the name is missing or belongs to a plain value. */
    public Optional<Bucket> bucket(byte[] name) throws IOException {
        Cursor cursor = cursor();
        return cursor.seek(name) && isAt(cursor, name) && cursor.isBucket()
                ? Optional.of(cursor.bucket())
                : Optional.empty();
    }

    /** Returns the read-only value, or empty if the key is missing or names a bucket. */
    public Optional<MemorySegment> get(byte[] key) throws IOException {
        Cursor cursor = cursor();
        return cursor.seek(key) && isAt(cursor, key) && !cursor.isBucket()
                ? Optional.of(cursor.value())
                : Optional.empty();
    }

    /** Returns a new, unpositioned cursor. */
    public Cursor cursor() {
        return new Cursor(this);
    }

    PageReader reads() {
        return reads;
    }

    @Override
    public String toString() {
        return isInline() ? "inline bucket" : "bucket at page " + rootPage;
    }

    private static boolean isAt(Cursor cursor, byte[] key) throws IOException {
        return PageLayout.compareKeys(cursor.key(), MemorySegment.ofArray(key)) == 0;
    }
}
