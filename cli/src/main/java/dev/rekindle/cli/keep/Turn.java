package dev.rekindle.cli.keep;

import java.time.Duration;
import java.util.Collection;

/**
 * A member's unique position in its cluster, used to stagger backups without coordination.
 *
 * @param place zero-based
 * @param members the cluster size
 */
record Turn(int place, int members) {
    /** The slot without a delay. */
    static final Turn ALONE = new Turn(0, 1);

    Turn {
        if (place < 0 || place >= members) {
            throw new IllegalArgumentException("invalid slot " + place + " of " + members);
        }
    }

    /** Returns a member's slot, ordered by member ID. */
    static Turn of(long member, Collection<Long> all) {
        int before = Math.toIntExact(all.stream()
                .filter(other -> Long.compareUnsigned(other, member) < 0)
                .count());
        return new Turn(before, Math.max(all.size(), before + 1));
    }

    /** Returns this slot's offset in a window that all members share evenly. */
    Duration within(Duration window) {
        return window.multipliedBy(place).dividedBy(members);
    }
}
