package dev.rekindle.snapshot;

import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.BUCKET;
import static dev.rekindle.bbolt.SnapshotCorruptException.corrupt;

import dev.rekindle.bbolt.Bucket;
import dev.rekindle.bbolt.Cursor;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.Optional;

/** Iterates over the rows of bucket {@code key} in either direction. A missing bucket has no rows. Not thread-safe. */
final class RowCursor {
    private final Optional<Cursor> cursor;
    private Revision revision = new Revision(0, 0);
    private MemorySegment key = MemorySegment.NULL;

    RowCursor(Optional<Bucket> keys) {
        this.cursor = keys.map(Bucket::cursor);
    }

    /** Moves to the next row, or to the first if the cursor is new. */
    boolean later() throws IOException {
        return cursor.isPresent() && cursor.get().next() && read(cursor.get());
    }

    /** Moves to the previous row, or to the last if the cursor is new. */
    boolean earlier() throws IOException {
        return cursor.isPresent() && cursor.get().previous() && read(cursor.get());
    }

    /** Moves to the last row whose main revision is not above {@code main}. */
    boolean atOrBefore(long main) throws IOException {
        if (cursor.isPresent() && main < Long.MAX_VALUE) {
            cursor.get().seek(new Revision(main + 1, 0).encode());
        }
        return earlier();
    }

    Revision revision() {
        return revision;
    }

    Row.Change change() {
        return Revision.isTombstone(key) ? Row.Change.DELETE : Row.Change.PUT;
    }

    /** Returns the current row's key in the bucket, which is its encoded revision. */
    MemorySegment key() {
        return key;
    }

    /** Returns the current row's encoded {@code mvccpb.KeyValue}. */
    MemorySegment message() throws IOException {
        return cursor.orElseThrow().value();
    }

    MemorySegment userKey() throws IOException {
        return KeyValue.parse(message()).key();
    }

    /** Decodes the current row, except for its value. */
    Row row() throws IOException {
        return Row.of(revision, change(), message());
    }

    private boolean read(Cursor moved) throws IOException {
        key = moved.key();
        revision = Revision.decode(key);
        if (moved.isBucket()) {
            throw corrupt(BUCKET, "entry of bucket key").expected("a row").found("a bucket at revision " + revision);
        }
        return true;
    }
}
