package dev.rekindle.backup.recorder;

import dev.rekindle.repository.encoding.Sha256;
import dev.rekindle.repository.log.Change;
import io.etcd.jetcd.api.KeyValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Recognizes a revision by a digest of all its changes, which is followed by one for each change if there are few. */
final class Fingerprints {
    private static final int MAX_LISTED = 64;
    private static final int DIGITS = 16;

    private Fingerprints() {}

    /** Returns the digests. Those in the plain header of an encrypted log omit values, which could be guessed. */
    static List<String> of(List<Change> changes, boolean withValues) throws IOException {
        var all = new Sha256();
        var prints = new ArrayList<String>();
        for (Change change : changes) {
            byte[] row = withValues
                    ? change.row().toByteArray()
                    : KeyValue.parseFrom(change.row()).toBuilder()
                            .clearValue()
                            .build()
                            .toByteArray();
            all.update(ByteBuffer.wrap(row));
            if (changes.size() <= MAX_LISTED) {
                prints.add(Sha256.hexOf(row).substring(0, DIGITS));
            }
        }
        prints.addFirst(all.hex().substring(0, DIGITS));
        return prints;
    }

    /** Compares changes with digests of either kind. A compaction at their revision leaves only some of them. */
    static boolean match(List<String> recorded, List<Change> changes, boolean compacted) throws IOException {
        for (List<String> seen : List.of(of(changes, true), of(changes, false))) {
            if (seen.equals(recorded)
                    || (compacted && (recorded.size() == 1 || recorded.containsAll(seen.subList(1, seen.size()))))) {
                return true;
            }
        }
        return false;
    }
}
