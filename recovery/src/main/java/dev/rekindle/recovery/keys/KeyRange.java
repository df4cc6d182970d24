package dev.rekindle.recovery.keys;

import com.google.protobuf.ByteString;
import dev.rekindle.etcd.RangeQuery;
import java.util.List;

/** One key, or all keys that start with it. */
public record KeyRange(ByteString start, boolean isPrefix) {
    /** Returns the ranges that no other one includes, so that no key is in two. */
    static List<KeyRange> disjoint(List<KeyRange> ranges) {
        return ranges.stream()
                .distinct()
                .filter(one -> ranges.stream()
                        .noneMatch(other -> other.isPrefix && !other.equals(one) && other.contains(one.start)))
                .toList();
    }

    boolean contains(ByteString key) {
        return isPrefix ? key.startsWith(start) : key.equals(start);
    }

    RangeQuery query() {
        return isPrefix ? RangeQuery.prefix(start) : RangeQuery.key(start);
    }
}
