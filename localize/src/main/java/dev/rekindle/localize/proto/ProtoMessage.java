package dev.rekindle.localize.proto;

import java.io.ByteArrayOutputStream;
import java.lang.foreign.ValueLayout;

/** Builds a protobuf message: fields in call order, zeros included. Not thread-safe. */
public final class ProtoMessage {
    private static final int VARINT = 0;
    private static final int LENGTH_DELIMITED = 2;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    /**
     * Writes a varint field ({@code uint32}, {@code uint64}, {@code int64}, enum or {@code bool}) as 64 unsigned bits.
     */
    public ProtoMessage varint(int field, long value) {
        writeVarint(((long) field << 3) | VARINT);
        writeVarint(value);
        return this;
    }

    /** Writes a {@code bytes} or {@code string} field. */
    public ProtoMessage bytes(int field, byte[] value) {
        writeVarint(((long) field << 3) | LENGTH_DELIMITED);
        writeVarint(value.length);
        out.writeBytes(value);
        return this;
    }

    /** Writes a nested message. */
    public ProtoMessage message(int field, ProtoMessage value) {
        return bytes(field, value.toBytes());
    }

    /** Copies a field of another message, byte for byte. */
    public ProtoMessage copy(EncodedField field) {
        out.writeBytes(field.bytes().toArray(ValueLayout.JAVA_BYTE));
        return this;
    }

    /** Returns the bytes written so far. */
    public byte[] toBytes() {
        return out.toByteArray();
    }

    private void writeVarint(long value) {
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            out.write((int) ((rest & 0x7f) | 0x80));
            rest >>>= 7;
        }
        out.write((int) rest);
    }
}
