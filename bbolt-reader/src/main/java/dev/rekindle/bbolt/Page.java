package dev.rekindle.bbolt;

import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.ELEMENT_BOUNDS;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.ENTRY_SIZE;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.PAGE_FLAGS;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.PAGE_RANGE;
import static dev.rekindle.bbolt.SnapshotCorruptException.corrupt;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.Locale;

/**
 * One page of a bbolt file together with its overflow pages, or the page image inside an inline bucket. Its header has been checked: right number,
 * a known type, an element table that fits. Each element is checked when it is read.
 *
 * <p>A page does not change and may be shared between threads. Keys and values are read-only views; those of a page larger than a mebibyte are
 * read from the file on demand, so they need the {@link BboltFile} to be open.
 */
public final class Page {
    /**
     * The maximum value size in bytes, so that a forged size cannot exhaust the heap. etcd rejects requests over 1.5
     * MiB by default, and warns if configured above 10 MiB.
     */
    static final int MAX_VALUE_BYTES = 64 << 20;

    private final long id;
    private final PageBytes bytes;
    private final Type type;
    private final int count;

    private Page(long id, PageBytes bytes, Type type, int count) {
        this.id = id;
        this.bytes = bytes;
        this.type = type;
        this.count = count;
    }

    /**
     * Reads and checks the page header.
     *
     * @param id the page's number, already compared with the header, or 0 for the image inside an inline bucket
     */
    static Page of(long id, PageBytes bytes) throws SnapshotCorruptException {
        int flags = PageLayout.flags(bytes.table(), 0);
        Type type = Type.of(flags);
        if (type == Type.UNKNOWN) {
            throw corrupt(PAGE_FLAGS, "page type")
                    .page(id)
                    .offset(bytes.start() + PageLayout.PAGE_FLAGS)
                    .expected("exactly one of 0x01, 0x02, 0x04, 0x10")
                    .found("0x%02x".formatted(flags));
        }
        int count = PageLayout.count(bytes.table(), 0);
        if (type.hasElements() && PageLayout.element(count) > bytes.size()) {
            throw corrupt(PAGE_RANGE, "element count of a page of " + bytes.size() + " bytes")
                    .page(id)
                    .offset(bytes.start() + PageLayout.PAGE_COUNT)
                    .expected("at most "
                            + (bytes.size() - PageLayout.PAGE_HEADER) / PageLayout.LEAF_ELEMENT
                            + " elements")
                    .found(Integer.toString(count));
        }
        return new Page(id, bytes, type, count);
    }

    /** Returns the page number, or 0 for the image inside an inline bucket. */
    public long id() {
        return id;
    }

    /** Returns the page type. */
    public Type type() {
        return type;
    }

    /** Returns the number of elements. For a freelist page this is the count in its header. */
    public int count() {
        return count;
    }

    /** Returns the size in bytes, including overflow pages. */
    public long size() {
        return bytes.size();
    }

    /** Returns the page's byte offset in the file. */
    public long offset() {
        return bytes.start();
    }

    /** Returns the key of element {@code index} of a branch or leaf. It is never empty. */
    public MemorySegment key(int index) throws IOException {
        long element = element(index);
        return bytes.slice(keyStart(element), keySize(element));
    }

    /** Returns the value of element {@code index} of a leaf. For a bucket this is its header and page image. */
    public MemorySegment value(int index) throws IOException {
        long element = element(index);
        long size = valueSize(element);
        if (size > MAX_VALUE_BYTES) {
            throw corrupt(ENTRY_SIZE, "value size of element " + index)
                    .page(id)
                    .offset(bytes.start() + element + PageLayout.LEAF_VALUE_SIZE)
                    .expected("at most " + MAX_VALUE_BYTES + " bytes")
                    .found(size + " bytes");
        }
        return bytes.slice(keyStart(element) + keySize(element), size);
    }

    /** Returns whether element {@code index} of a leaf is a bucket. */
    public boolean isBucket(int index) throws SnapshotCorruptException {
        long element = element(index);
        long flags = PageLayout.unsigned(bytes.table(), element + PageLayout.LEAF_FLAGS);
        if (flags > PageLayout.ENTRY_BUCKET) {
            throw corrupt(PAGE_FLAGS, "flags of element " + index)
                    .page(id)
                    .offset(bytes.start() + element + PageLayout.LEAF_FLAGS)
                    .expected("0 or " + PageLayout.ENTRY_BUCKET)
                    .found("0x%x".formatted(flags));
        }
        return flags == PageLayout.ENTRY_BUCKET;
    }

    /** Returns the child page of element {@code index} of a branch, unchecked: it may be any 64-bit number. */
    public long child(int index) {
        return bytes.table().get(PageLayout.U64, element(index) + PageLayout.BRANCH_CHILD);
    }

    /**
     * Returns the index of the first key not less than {@code key}, or {@link #count} if there is none. Assumes that
     * the keys are sorted.
     */
    int search(byte[] key) throws IOException {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (PageLayout.compareKeys(key(middle), MemorySegment.ofArray(key)) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns this page after checking that it is a branch or leaf. */
    Page requireTree() throws SnapshotCorruptException {
        if (!type.hasElements()) {
            throw corrupt(PAGE_FLAGS, "page in a tree")
                    .page(id)
                    .offset(bytes.start() + PageLayout.PAGE_FLAGS)
                    .expected("a branch or a leaf")
                    .found("a " + type.name().toLowerCase(Locale.ROOT) + " page");
        }
        if (type == Type.BRANCH && count == 0) {
            throw corrupt(PAGE_RANGE, "element count of a branch")
                    .page(id)
                    .offset(bytes.start() + PageLayout.PAGE_COUNT)
                    .expected("at least one child")
                    .found("none");
        }
        return this;
    }

    PageBytes bytes() {
        return bytes;
    }

    @Override
    public String toString() {
        return type + " page " + id + " with " + count + " elements in " + bytes.size() + " bytes";
    }

    private long element(int index) {
        if (!type.hasElements() || index < 0 || index >= count) {
            throw new IndexOutOfBoundsException("element " + index + " of " + this);
        }
        return PageLayout.element(index);
    }

    private long keySize(long element) {
        return PageLayout.unsigned(
                bytes.table(), element + (type == Type.LEAF ? PageLayout.LEAF_KEY_SIZE : PageLayout.BRANCH_KEY_SIZE));
    }

    private long valueSize(long element) {
        return type == Type.LEAF ? PageLayout.unsigned(bytes.table(), element + PageLayout.LEAF_VALUE_SIZE) : 0;
    }

    /**
     * Returns the key's offset in this page, after checking that key and value are between the element table and the
     * end of the page.
     */
    private long keyStart(long element) throws SnapshotCorruptException {
        long position = PageLayout.unsigned(
                bytes.table(), element + (type == Type.LEAF ? PageLayout.LEAF_POSITION : PageLayout.BRANCH_POSITION));
        long start = element + position;
        long keySize = keySize(element);
        long end = start + keySize + valueSize(element);
        if (start < PageLayout.element(count) || end > bytes.size()) {
            throw corrupt(ELEMENT_BOUNDS, "key and value of an element")
                    .page(id)
                    .offset(bytes.start() + element)
                    .expected("bytes " + PageLayout.element(count) + " to " + bytes.size() + " of the page")
                    .found("bytes " + start + " to " + end);
        }
        if (keySize == 0 || keySize > PageLayout.LONGEST_KEY) {
            throw corrupt(ELEMENT_BOUNDS, "key size of an element")
                    .page(id)
                    .offset(bytes.start() + element)
                    .expected("1 to " + PageLayout.LONGEST_KEY + " bytes")
                    .found(keySize + " bytes");
        }
        return start;
    }

    /** The types of pages. */
    public enum Type {
        /** Keys and child page numbers. */
        BRANCH(PageLayout.FLAG_BRANCH),
        /** Keys and values. */
        LEAF(PageLayout.FLAG_LEAF),
        /** Page 0 or 1. */
        META(PageLayout.FLAG_META),
        /** Free page numbers. */
        FREELIST(PageLayout.FLAG_FREELIST),
        /** Flags that bbolt does not know. Never seen in a {@link Page}. */
        UNKNOWN(0);

        private final int flag;

        Type(int flag) {
            this.flag = flag;
        }

        /** Returns the type for the flags of a page header. bbolt sets exactly one flag. */
        public static Type of(int flags) {
            return switch (flags) {
                case PageLayout.FLAG_BRANCH -> BRANCH;
                case PageLayout.FLAG_LEAF -> LEAF;
                case PageLayout.FLAG_META -> META;
                case PageLayout.FLAG_FREELIST -> FREELIST;
                default -> UNKNOWN;
            };
        }

        /** Returns the page header flag of this type. */
        public int flag() {
            return flag;
        }

        private boolean hasElements() {
            return this == BRANCH || this == LEAF;
        }
    }
}
