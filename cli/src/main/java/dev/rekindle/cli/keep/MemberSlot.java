package dev.rekindle.cli.keep;

import java.time.Duration;
import java.util.Collection;

/**
 * A member's unique position in its cluster, used to stagger backups without coordination.
 *
 * @param index zero-based
 * @param members the cluster size
 */
record MemberSlot(int index, int members) {
    /** The slot without a delay. */
    static final MemberSlot ALONE = new MemberSlot(0, 1);

    MemberSlot {
        if (index < 0 || index >= members) {
            throw new IllegalArgumentException("invalid slot " + index + " of " + members);
        }
    }

    /** Returns a member's slot, ordered by member ID. */
    static MemberSlot of(long member, Collection<Long> all) {
        int before = Math.toIntExact(all.stream()
                .filter(other -> Long.compareUnsigned(other, member) < 0)
                .count());
        return new MemberSlot(before, Math.max(all.size(), before + 1));
    }

    /** Returns this slot's offset in a window that all members share evenly. */
    Duration offsetIn(Duration window) {
        return window.multipliedBy(index).dividedBy(members);
    }
}
