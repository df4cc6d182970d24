package dev.rekindle.bbolt;

import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.BAD_META;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.TOO_SMALL;
import static dev.rekindle.bbolt.SnapshotCorruptException.corrupt;

import java.lang.foreign.MemorySegment;
import java.util.Optional;

/**
 * The two meta pages at the start of a file, and which one is active. Depends only on the first bytes, so it works for
 * both files and streams.
 *
 * <p>The page size is detected as in bbolt since 1.3.7 ({@code db.go}, {@code getPageSize}): from page 0 if it is
 * valid, otherwise from the first valid meta at 1024, 2048, … bytes. The active meta is the valid one with the higher
 * transaction ({@code db.go}, {@code meta()}).
 */
public final class MetaPages {
    /** The number of leading bytes that suffices for any page size. For a shorter file, pass all of it. */
    public static final int HEAD_BYTES = PageLayout.LARGEST_PAGE + PageLayout.META_END;

    private static final int FIRST_PROBE = 1024;

    private final Slot zero;
    private final Slot one;
    private final Meta chosen;

    private MetaPages(Slot zero, Slot one, Meta chosen) {
        this.zero = zero;
        this.one = one;
        this.chosen = chosen;
    }

    /**
     * Reads both metas.
     *
     * @param head the first {@link #HEAD_BYTES} bytes of the file, or all of a shorter one
     * @throws SnapshotCorruptException if neither is valid (with the error for page 0), or a valid one has impossible
     *     values
     */
    public static MetaPages read(MemorySegment head) throws SnapshotCorruptException {
        Slot zero = Slot.at(head, 0, 0);
        int pageSize = switch (zero) {
            case Valid(var meta) -> meta.pageSize();
            case Damaged(var reason) -> probe(head, reason);
        };
        Slot one = Slot.at(head, pageSize, 1);
        return new MetaPages(zero, one, choose(zero, one));
    }

    /** Returns the active meta. */
    public Meta chosen() {
        return chosen;
    }

    /** Returns the page that {@link #chosen} was read from, 0 or 1. */
    public int chosenPage() {
        return zero().filter(chosen::equals).isPresent() ? 0 : 1;
    }

    /** Returns the meta of page 0, if it is valid. */
    public Optional<Meta> zero() {
        return zero.meta();
    }

    /** Returns the meta of page 1, if it is valid. */
    public Optional<Meta> one() {
        return one.meta();
    }

    /**
     * Requires both metas to be valid, as they are in every snapshot that etcd streams (bbolt {@code Tx.WriteTo}
     * rewrites both). A data directory copied after a power loss may have a torn one.
     */
    public void requireBoth() throws SnapshotCorruptException {
        zero.require();
        one.require();
    }

    private static int probe(MemorySegment head, SnapshotCorruptException reason) throws SnapshotCorruptException {
        for (int at = FIRST_PROBE; at <= PageLayout.LARGEST_PAGE; at *= 2) {
            if (Slot.at(head, at, 1) instanceof Valid(var meta)) {
                return meta.pageSize();
            }
        }
        throw reason;
    }

    private static Meta choose(Slot zero, Slot one) throws SnapshotCorruptException {
        if (zero instanceof Damaged) {
            return one.require();
        }
        if (one instanceof Damaged) {
            return zero.require();
        }
        Meta first = zero.require();
        Meta second = one.require();
        if (first.pageSize() != second.pageSize()) {
            throw corrupt(BAD_META, "page size in the meta page")
                    .page(1)
                    .offset(first.pageSize() + (long) PageLayout.META_PAGE_SIZE)
                    .expected(first.pageSize() + " as in page 0")
                    .found(Integer.toString(second.pageSize()));
        }
        return Long.compareUnsigned(second.transaction(), first.transaction()) > 0 ? second : first;
    }

    /** The result of reading one meta page position. */
    private sealed interface Slot {
        static Slot at(MemorySegment head, int start, int page) throws SnapshotCorruptException {
            if (head.byteSize() - start < PageLayout.META_END) {
                return new Damaged(corrupt(TOO_SMALL, "file size")
                        .expected("at least " + (start + PageLayout.META_END) + " bytes, the end of meta page " + page)
                        .found(head.byteSize() + " bytes"));
            }
            try {
                Meta.requireValid(head, start, page);
            } catch (SnapshotCorruptException reason) {
                return new Damaged(reason);
            }
            return new Valid(Meta.read(head, start, page));
        }

        default Optional<Meta> meta() {
            return this instanceof Valid(var content) ? Optional.of(content) : Optional.empty();
        }

        default Meta require() throws SnapshotCorruptException {
            return switch (this) {
                case Valid(var content) -> content;
                case Damaged(var reason) -> throw reason;
            };
        }
    }

    private record Valid(Meta content) implements Slot {}

    private record Damaged(SnapshotCorruptException reason) implements Slot {}
}
