package dev.rekindle.salvage.apply;

import com.google.protobuf.ByteString;
import java.util.BitSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The keys that some requests name, and a few more. A base's other keys cannot matter to them, and need no memory. */
final class NamedKeys {
    private static final int HASH_BITS = 25;

    private final BitSet hashes = new BitSet();

    /** By their first key. They neither overlap nor touch. */
    private final NavigableMap<ByteString, KeyRange> ranges = new TreeMap<>(KeyRange.ORDER);

    void add(Request request) {
        switch (request) {
            case Request.Put put -> hashes.set(hash(put.key()));
            case Request.Delete delete -> add(delete.range());
            case Request.Txn txn -> {
                txn.compares().forEach(compare -> add(compare.range()));
                txn.success().forEach(this::add);
                txn.failure().forEach(this::add);
            }
            default -> {}
        }
    }

    private void add(KeyRange named) {
        if (named.isOneKey()) {
            hashes.set(hash(named.begin()));
        } else if (named.endsAfter(named.begin())) {
            var range = new KeyRange(copy(named.begin()), copy(named.end()));
            Map.Entry<ByteString, KeyRange> before = ranges.floorEntry(range.begin());
            if (before != null && before.getValue().reaches(range.begin())) {
                range = before.getValue().extendedTo(range);
            }
            for (var next = ranges.higherEntry(range.begin());
                    next != null && range.reaches(next.getKey());
                    next = ranges.higherEntry(range.begin())) {
                range = range.extendedTo(next.getValue());
                ranges.remove(next.getKey());
            }
            ranges.put(range.begin(), range);
        }
    }

    boolean mayContain(ByteString key) {
        Map.Entry<ByteString, KeyRange> range = ranges.floorEntry(key);
        return hashes.get(hash(key)) || (range != null && range.getValue().endsAfter(key));
    }

    private static int hash(ByteString key) {
        return (key.hashCode() * 0x9E3779B9) >>> (Integer.SIZE - HASH_BITS);
    }

    private static ByteString copy(ByteString bytes) {
        return ByteString.copyFrom(bytes.asReadOnlyByteBuffer());
    }
}
