package dev.rekindle.localize.proto;

import java.lang.foreign.MemorySegment;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * One protobuf field in its original encoding. Allows changing one field of a message while the others, including
 * unknown ones, keep their bytes.
 *
 * @param bytes the whole field, with tag and length
 * @param value without tag and length
 */
public record EncodedField(int number, MemorySegment bytes, MemorySegment value) {
    private static final int MAX_VARINT_BYTES = 10;

    /**
     * Splits a message into its fields, in order.
     *
     * @throws IllegalArgumentException when this is not a protobuf message
     */
    public static List<EncodedField> split(MemorySegment message) {
        List<EncodedField> fields = new ArrayList<>();
        ByteBuffer in = message.asByteBuffer();
        try {
            while (in.hasRemaining()) {
                int start = in.position();
                long tag = varint(in);
                int value = in.position();
                switch ((int) tag & 7) {
                    case 0 -> varint(in);
                    case 1 -> in.position(value + Long.BYTES);
                    case 2 -> {
                        long length = varint(in);
                        if (length < 0 || length > in.remaining()) {
                            throw new IllegalArgumentException("a field of " + length + " bytes");
                        }
                        value = in.position();
                        in.position(value + (int) length);
                    }
                    case 5 -> in.position(value + Integer.BYTES);
                    default -> throw new IllegalArgumentException("wire type " + (tag & 7));
                }
                fields.add(new EncodedField(
                        Math.toIntExact(tag >>> 3),
                        message.asSlice(start, in.position() - start),
                        message.asSlice(value, in.position() - value)));
            }
            return fields;
        } catch (BufferUnderflowException | ArithmeticException e) {
            throw new IllegalArgumentException("a field extends past the end of its message", e);
        }
    }

    /** Decodes the value of a varint field. */
    public long varint() {
        return varint(value.asByteBuffer());
    }

    private static long varint(ByteBuffer in) {
        long value = 0;
        for (int i = 0; i < MAX_VARINT_BYTES; i++) {
            byte next = in.get();
            value |= (next & 0x7fL) << (7 * i);
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("a number longer than 64 bits");
    }
}
