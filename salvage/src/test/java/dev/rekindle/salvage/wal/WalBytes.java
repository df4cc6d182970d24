package dev.rekindle.salvage.wal;

import dev.rekindle.localize.proto.ProtoMessage;
import dev.rekindle.localize.wal.WalRecordType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.zip.CRC32C;

/** Writes a segment as etcd frames it. Tests with a real etcd show that both agree. */
final class WalBytes {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final CRC32C crc = new CRC32C();
    private final Map<Long, Integer> offsets = new HashMap<>();
    private final long member;

    WalBytes(long member) {
        this.member = member;
        head();
        snapshot(0, 0);
    }

    private void head() {
        frame(new ProtoMessage().varint(1, WalRecordType.CRC.number()).varint(2, crc.getValue()));
        record(
                WalRecordType.METADATA,
                new ProtoMessage().varint(1, member).varint(2, 7).toBytes());
    }

    /** Adds entries, each with a state that commits up to the one before it, but not beyond {@code maxCommit}. */
    WalBytes entries(long first, long last, long term, long maxCommit) {
        for (long index = first; index <= last; index++) {
            entry(index, term, (index + "/" + term).repeat(200).getBytes(StandardCharsets.US_ASCII));
            state(term, Math.min(index - 1, maxCommit));
        }
        return this;
    }

    WalBytes entries(long first, long last, long term) {
        return entries(first, last, term, last);
    }

    WalBytes entry(long index, long term, byte[] data) {
        offsets.put(index, out.size());
        return record(
                WalRecordType.ENTRY,
                new ProtoMessage()
                        .varint(1, 0)
                        .varint(2, term)
                        .varint(3, index)
                        .bytes(4, data)
                        .toBytes());
    }

    WalBytes state(long term, long commit) {
        return record(
                WalRecordType.STATE,
                new ProtoMessage()
                        .varint(1, term)
                        .varint(2, 1)
                        .varint(3, commit)
                        .toBytes());
    }

    WalBytes snapshot(long index, long term) {
        return record(
                WalRecordType.SNAPSHOT,
                new ProtoMessage().varint(1, index).varint(2, term).toBytes());
    }

    WalBytes record(WalRecordType type, byte[] data) {
        crc.update(data);
        frame(new ProtoMessage()
                .varint(1, type.number())
                .varint(2, crc.getValue())
                .bytes(3, data));
        return this;
    }

    private void frame(ProtoMessage record) {
        byte[] bytes = record.toBytes();
        int padding = Math.floorMod(-bytes.length, 8);
        long length = bytes.length | (padding == 0 ? 0 : (0x80L | padding) << 56);
        out.writeBytes(ByteBuffer.allocate(8)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(length)
                .array());
        out.writeBytes(Arrays.copyOf(bytes, bytes.length + padding));
    }

    /** Returns where the last record of an entry starts. */
    int offsetOf(long index) {
        return Objects.requireNonNull(offsets.get(index));
    }

    byte[] bytes() {
        return out.toByteArray();
    }

    /** Returns the segment so far, and begins the next. */
    byte[] cut() {
        byte[] done = bytes();
        out.reset();
        head();
        return done;
    }

    static Wal read(Path parent, byte[]... segments) throws IOException {
        Path directory = Files.createTempDirectory(parent, "wal");
        for (int i = 0; i < segments.length; i++) {
            Files.write(directory.resolve("%016x-%016x.wal".formatted(i, 0)), segments[i]);
        }
        return Wal.read(directory);
    }
}
