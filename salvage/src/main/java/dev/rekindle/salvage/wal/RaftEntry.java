package dev.rekindle.salvage.wal;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;

/**
 * An entry of the raft log ({@code raftpb.Entry}).
 *
 * @param type 0 for a request, 1 for a change of the members
 */
public record RaftEntry(long index, long term, long type, ByteString data) {
    /** Leaves room for sums. A cluster with a million writes a second would need a century. */
    public static final long MAX_INDEX = 1L << 52;

    static RaftEntry parse(ByteString message) throws IOException {
        Fields fields = Fields.of(message);
        var entry = new RaftEntry(fields.varint(3), fields.varint(2), fields.varint(1), fields.bytes(4));
        // No checksum covers the type of a record, and a state has fields with the same numbers.
        boolean typed = entry.type == 0 || (entry.changesMembers() && !entry.data.isEmpty());
        if (!typed || entry.index < 1 || entry.index > MAX_INDEX || entry.term < 1) {
            throw new InvalidProtocolBufferException("not an entry");
        }
        return entry;
    }

    public boolean changesMembers() {
        return type == 1;
    }

    /** Tells apart entries that have the same index and term. */
    int digest() {
        return WalRecord.checksum(data);
    }

    /** Omits the data, which may be a Secret. */
    @Override
    public String toString() {
        return "entry " + index + " of term " + term;
    }
}
