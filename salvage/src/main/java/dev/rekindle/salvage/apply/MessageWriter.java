package dev.rekindle.salvage.apply;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.rekindle.localize.proto.ProtoMessage;

/** Writes a protobuf message as etcd does, which leaves out zeros and empty bytes. HashKV covers the exact bytes of a row. */
public final class MessageWriter {
    private final ProtoMessage message = new ProtoMessage();

    public MessageWriter varint(int field, long value) {
        if (value != 0) {
            message.varint(field, value);
        }
        return this;
    }

    MessageWriter bytes(int field, ByteString value) {
        return value.isEmpty() ? this : message(field, value);
    }

    /** Writes a nested message, even an empty one. */
    MessageWriter message(int field, ByteString value) {
        message.bytes(field, value.toByteArray());
        return this;
    }

    public ByteString build() {
        return UnsafeByteOperations.unsafeWrap(message.toBytes());
    }
}
