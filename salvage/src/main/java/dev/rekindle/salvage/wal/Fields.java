package dev.rekindle.salvage.wal;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The fields of a protobuf message, by number. A missing field has its default, and bytes are not copied. */
public final class Fields {
    private record Field(int number, long varint, ByteString bytes) {}

    private final List<Field> fields = new ArrayList<>();

    private Fields() {}

    /** Parses one level of a message. Fails with {@link InvalidProtocolBufferException}. */
    public static Fields of(ByteString message) throws IOException {
        var parsed = new Fields();
        CodedInputStream in = message.newCodedInput();
        in.enableAliasing(true);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int number = WireFormat.getTagFieldNumber(tag);
            switch (WireFormat.getTagWireType(tag)) {
                case WireFormat.WIRETYPE_VARINT ->
                    parsed.fields.add(new Field(number, in.readInt64(), ByteString.EMPTY));
                case WireFormat.WIRETYPE_LENGTH_DELIMITED -> parsed.fields.add(new Field(number, 0, in.readBytes()));
                case WireFormat.WIRETYPE_FIXED64 -> in.skipRawBytes(Long.BYTES);
                case WireFormat.WIRETYPE_FIXED32 -> in.skipRawBytes(Integer.BYTES);
                default -> throw new InvalidProtocolBufferException("wire type " + WireFormat.getTagWireType(tag));
            }
        }
        return parsed;
    }

    /** Returns the numbers of the fields, in order. */
    public IntStream numbers() {
        return fields.stream().mapToInt(Field::number);
    }

    public boolean has(int number) {
        return last(number) != null;
    }

    public long varint(int number) {
        Field field = last(number);
        return field == null ? 0 : field.varint();
    }

    public boolean flag(int number) {
        return varint(number) != 0;
    }

    public ByteString bytes(int number) {
        Field field = last(number);
        return field == null ? ByteString.EMPTY : field.bytes();
    }

    /** Returns bytes that may be kept, because they do not hold on to the buffer of the whole message. */
    public ByteString copy(int number) {
        return ByteString.copyFrom(bytes(number).asReadOnlyByteBuffer());
    }

    public String text(int number) {
        return bytes(number).toStringUtf8();
    }

    public Fields message(int number) throws IOException {
        return of(bytes(number));
    }

    /** Returns the values of a repeated field of bytes or messages. */
    public List<ByteString> repeated(int number) {
        return all(number).map(Field::bytes).toList();
    }

    /** Returns the values of a repeated field of numbers that is not packed. */
    public List<Long> varints(int number) {
        return all(number).map(Field::varint).toList();
    }

    private Stream<Field> all(int number) {
        return fields.stream().filter(field -> field.number() == number);
    }

    private @Nullable Field last(int number) {
        for (int i = fields.size() - 1; i >= 0; i--) {
            if (fields.get(i).number() == number) {
                return fields.get(i);
            }
        }
        return null;
    }
}
