package dev.rekindle.etcd;

import java.util.List;

/**
 * The response to a {@link RangeQuery}.
 *
 * @param count the number of keys in the range, regardless of the limit
 * @param more whether the limit truncated the result
 * @param revision the store's current revision
 */
public record RangeResult(List<KvEntry> entries, long count, boolean more, long revision) {

    public RangeResult {
        entries = List.copyOf(entries);
    }
}
