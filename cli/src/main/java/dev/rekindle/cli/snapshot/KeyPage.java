package dev.rekindle.cli.snapshot;

import dev.rekindle.snapshot.Row;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of a key listing.
 *
 * @param rows sorted by key bytes
 * @param matching the total number of keys
 * @param remaining the number of keys after this page
 */
record KeyPage(List<Row> rows, long matching, long remaining) {
    /** Returns up to {@code limit} rows after a key. A limit of 0 means all. */
    static KeyPage of(List<Row> all, byte @Nullable [] after, long limit) {
        int from = after == null ? 0 : firstBehind(all, after);
        int to = limit == 0 ? all.size() : (int) Math.min(all.size(), from + limit);
        return new KeyPage(all.subList(from, to), all.size(), all.size() - to);
    }

    boolean more() {
        return remaining > 0 && !rows.isEmpty();
    }

    private static int firstBehind(List<Row> sorted, byte[] key) {
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(sorted.get(middle).keyBytes(), key) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
