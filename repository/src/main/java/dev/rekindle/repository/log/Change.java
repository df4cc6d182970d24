package dev.rekindle.repository.log;

import com.google.protobuf.ByteString;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.snapshot.KeyValue;
import java.lang.foreign.MemorySegment;

/**
 * A write or deletion of one key.
 *
 * @param row the value of etcd's own row: a serialized {@code KeyValue}, with only the key for a deletion
 */
public record Change(boolean deletion, ByteString row) {

    /** Parses the row. */
    public KeyValue keyValue() throws SnapshotCorruptException {
        return KeyValue.parse(MemorySegment.ofBuffer(row.asReadOnlyByteBuffer()));
    }

    /** Omits the row, which may be a Secret. */
    @Override
    public String toString() {
        return deletion ? "deletion" : "write of " + row.size() + " bytes";
    }
}
