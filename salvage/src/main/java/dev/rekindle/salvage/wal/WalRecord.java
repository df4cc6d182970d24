package dev.rekindle.salvage.wal;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.rekindle.bbolt.Crc32cCombiner;
import dev.rekindle.localize.wal.WalRecordType;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A record as etcd frames it ({@code server/storage/wal/decoder.go}). Only its form is checked.
 *
 * @param crc covers the data of this record and of all before it
 * @param end the offset of the next record
 */
record WalRecord(WalRecordType type, int crc, ByteString data, long end) {
    /** etcd's default limit for a request is 1.5 MiB, and it warns above 10 MiB. */
    static final int MAX_BYTES = 64 << 20;

    private static final int PADDING_SHIFT = 56;
    private static final int TYPE_TAG = 0x08;

    /** Returns the record at an offset, if the bytes there have the form of one. */
    static Optional<WalRecord> read(WalFile file, long offset) throws IOException {
        long end = declaredEnd(file, offset);
        if (end < 0 || end > file.size()) {
            return Optional.empty();
        }
        // A search tries each offset, and must not read a whole record for each.
        ByteString head = file.read(offset + Long.BYTES, 2);
        Optional<WalRecordType> type = Arrays.stream(WalRecordType.values())
                .filter(each -> head.byteAt(0) == TYPE_TAG && each.number() == head.byteAt(1))
                .findFirst();
        if (type.isEmpty()) {
            return Optional.empty();
        }
        try {
            Fields fields = Fields.of(file.read(offset + Long.BYTES, (int) file.readLong(offset)));
            return Optional.of(new WalRecord(type.get(), (int) fields.varint(2), fields.bytes(3), end));
        } catch (InvalidProtocolBufferException _) {
            return Optional.empty();
        }
    }

    /** Returns where the length field at an offset says that its record ends, or -1 if it is no such field. */
    static long declaredEnd(WalFile file, long offset) throws IOException {
        if (offset + Long.BYTES > file.size()) {
            return -1;
        }
        long field = file.readLong(offset);
        long length = field & ((1L << PADDING_SHIFT) - 1);
        int padding = Math.floorMod(-length, Long.BYTES);
        boolean valid =
                length > 0 && length <= MAX_BYTES && field >>> PADDING_SHIFT == (padding == 0 ? 0 : 0x80 | padding);
        return valid ? offset + Long.BYTES + length + padding : -1;
    }

    /** Returns whether the checksum continues that of the record before. */
    boolean follows(int previous) {
        return type != WalRecordType.CRC
                && !data.isEmpty()
                && Crc32cCombiner.combine(previous, checksum(data), data.size()) == crc;
    }

    static int checksum(ByteString bytes) {
        var sum = new CRC32C();
        sum.update(bytes.asReadOnlyByteBuffer());
        return (int) sum.getValue();
    }

    /** Omits the data, which may be a Secret. */
    @Override
    public String toString() {
        return type + " record of " + data.size() + " bytes";
    }
}
