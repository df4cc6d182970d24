package dev.rekindle.repository.replay;

import dev.rekindle.repository.log.LogException;
import dev.rekindle.snapshot.HashKv;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Compares the rows with etcd's own hashes on both sides of a target. A hash covers all rows after its compaction, and of earlier
 * ones only those that are still live. So the later hash confirms the target only if the earlier one reaches its compaction.
 */
final class Checkpoints {
    private final List<HashKv> hashes = new ArrayList<>();
    private final BaseSnapshot base;
    private final long target;

    Checkpoints(BaseSnapshot base, long target) {
        this.base = base;
        this.target = target;
    }

    /** Keeps the hashes from the base on that need no row that it has compacted. */
    void addAll(List<HashKv> recorded) {
        recorded.stream()
                .filter(hash ->
                        hash.revision() >= base.revision() && Math.max(hash.compactRevision(), 0) >= base.compaction())
                .forEach(hashes::add);
    }

    /** Returns whether the rows up to {@code last} suffice to confirm the target. */
    boolean coverTarget(long last) {
        long reach = before().map(HashKv::revision).orElse(base.revision());
        return reach == target
                || after(last).filter(hash -> hash.compactRevision() <= reach).isPresent();
    }

    /** Returns the revision that the hashes up to {@code last} confirm, or 0. Fails if one differs. */
    long verify(RowIndex rows, long last) throws IOException {
        long verified = 0;
        Optional<HashKv> before = before();
        if (before.isPresent() && confirms(before.get(), rows, base.revision())) {
            verified = before.get().revision();
        }
        Optional<HashKv> after = after(last);
        long reach = Math.max(verified, base.revision());
        return reach < target
                        && after.isPresent()
                        && confirms(after.get(), rows, reach)
                        && after.get().compactRevision() <= reach
                ? target
                : verified;
    }

    private Optional<HashKv> before() {
        return hashes.stream()
                .filter(hash -> hash.revision() <= target)
                .max(Comparator.comparingLong(HashKv::revision));
    }

    private Optional<HashKv> after(long last) {
        return hashes.stream()
                .filter(hash -> hash.revision() > target && hash.revision() <= last)
                .min(Comparator.comparingLong(HashKv::compactRevision).thenComparingLong(HashKv::revision));
    }

    private static boolean confirms(HashKv hash, RowIndex rows, long verified) throws IOException {
        BitSet live = rows.liveAt(hash.revision());
        if (rows.matches(hash, live)) {
            return true;
        }
        if (live.isEmpty()) {
            // etcd then hashes whatever its compaction has left so far, so a difference shows no damage.
            return rows.matches(hash, rows.liveAt(hash.compactRevision()));
        }
        throw new LogException(
                LogException.Reason.MISMATCH,
                "the recorded changes do not give etcd's HashKV %08x at revision %d; restore revision %d, or a later full backup"
                        .formatted(hash.hash(), hash.revision(), verified));
    }
}
