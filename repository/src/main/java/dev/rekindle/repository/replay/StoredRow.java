package dev.rekindle.repository.replay;

import dev.rekindle.bbolt.Cursor;
import dev.rekindle.repository.log.Change;
import dev.rekindle.repository.log.LoggedRevision;
import dev.rekindle.snapshot.KeyValue;
import dev.rekindle.snapshot.Revision;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;

/** A row of bucket {@code key}. */
public record StoredRow(long revision, MemorySegment key, MemorySegment value) {
    static StoredRow at(Cursor cursor) throws IOException {
        MemorySegment key = cursor.key();
        return new StoredRow(Revision.decode(key).main(), key, cursor.value());
    }

    /** Returns the row that etcd wrote for a change. */
    static StoredRow of(LoggedRevision revision, int position) {
        Change change = revision.changes().get(position);
        byte[] key = new Revision(revision.number(), position).encode();
        if (change.deletion()) {
            key = Arrays.copyOf(key, Revision.TOMBSTONE_LENGTH);
            key[Revision.KEY_LENGTH] = 't';
        }
        return new StoredRow(
                revision.number(),
                MemorySegment.ofArray(key),
                MemorySegment.ofBuffer(change.row().asReadOnlyByteBuffer()));
    }

    public boolean isDeletion() {
        return Revision.isTombstone(key);
    }

    boolean matches(StoredRow other) {
        return key.mismatch(other.key) < 0 && value.mismatch(other.value) < 0;
    }

    public KeyValue parse() throws IOException {
        return KeyValue.parse(value);
    }
}
