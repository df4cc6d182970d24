package dev.rekindle.localize.wal;

import dev.rekindle.localize.proto.EncodedField;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.MemorySegment;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NoSuchElementException;
import java.util.Optional;

/** The IDs in the second record of every WAL segment. The database does not say which of its members it belongs to. */
public record WalMetadata(long memberId, long clusterId) {
    private static final int HEAD_BYTES = 256;

    /** Reads the IDs of a segment. Returns empty if it is damaged or unreadable. */
    public static Optional<WalMetadata> read(Path segment) {
        try (InputStream in = Files.newInputStream(segment)) {
            ByteBuffer head = ByteBuffer.wrap(in.readNBytes(HEAD_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
            MemorySegment _ = nextRecord(head);
            MemorySegment record = nextRecord(head);
            if (field(record, 1).varint() != WalRecordType.METADATA.number()) {
                return Optional.empty();
            }
            MemorySegment data = field(record, 3).value();
            return Optional.of(
                    new WalMetadata(field(data, 1).varint(), field(data, 2).varint()));
        } catch (IOException
                | BufferUnderflowException
                | IndexOutOfBoundsException
                | IllegalArgumentException
                | NoSuchElementException _) {
            return Optional.empty();
        }
    }

    /** Reads a frame as {@link WalWriter} writes it. */
    private static MemorySegment nextRecord(ByteBuffer in) {
        int length = (int) in.getLong();
        MemorySegment record = MemorySegment.ofBuffer(in.slice(in.position(), length));
        in.position(in.position() + length + Math.floorMod(-length, Long.BYTES));
        return record;
    }

    private static EncodedField field(MemorySegment message, int number) {
        return EncodedField.split(message).stream()
                .filter(field -> field.number() == number)
                .findFirst()
                .orElseThrow();
    }
}
