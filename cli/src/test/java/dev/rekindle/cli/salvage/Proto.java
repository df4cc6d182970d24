package dev.rekindle.cli.salvage;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A protobuf message, read without the code under test. Strings hold one byte in each character. */
record Proto(Map<Integer, Long> numbers, Map<Integer, List<String>> texts) {
    static Proto of(String bytes) {
        var message = new Proto(new HashMap<>(), new HashMap<>());
        ByteBuffer in = ByteBuffer.wrap(Clients.bytes(bytes));
        while (in.hasRemaining()) {
            int tag = (int) varint(in);
            long number = varint(in);
            if ((tag & 7) == 0) {
                message.numbers.put(tag >> 3, number);
            } else {
                int end = in.position() + (int) number;
                message.texts
                        .computeIfAbsent(tag >> 3, _ -> new ArrayList<>())
                        .add(bytes.substring(in.position(), end));
                in.position(end);
            }
        }
        return message;
    }

    long number(int field) {
        return numbers.getOrDefault(field, 0L);
    }

    List<String> all(int field) {
        return texts.getOrDefault(field, List.of());
    }

    String text(int field) {
        return String.join("", all(field));
    }

    static String field(int field, long number) {
        return varint((long) field << 3) + varint(number);
    }

    static String field(int field, String bytes) {
        return varint(((long) field << 3) | 2) + varint(bytes.length()) + bytes;
    }

    private static String varint(long number) {
        return number >>> 7 == 0 ? String.valueOf((char) number) : (char) ((number & 127) | 128) + varint(number >>> 7);
    }

    private static long varint(ByteBuffer in) {
        long number = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.get();
            number |= (next & 127L) << shift;
            if (next >= 0) {
                return number;
            }
        }
    }
}
