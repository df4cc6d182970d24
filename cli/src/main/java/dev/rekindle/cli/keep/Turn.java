package dev.rekindle.cli.keep;

import java.time.Duration;
import java.util.Collection;

/**
 * A member's place among those of its cluster. Each member knows it without asking the others, and no two have the same, so that what each does at its own
 * turn is never done by all at once.
 *
 * @param place from 0
 * @param members how many there are
 */
record Turn(int place, int members) {
    /** Of whoever has nobody to wait for. */
    static final Turn ALONE = new Turn(0, 1);

    Turn {
        if (place < 0 || place >= members) {
            throw new IllegalArgumentException("invalid slot " + place + " of " + members);
        }
    }

    /** That of one member, by the order of their ids. */
    static Turn of(long member, Collection<Long> all) {
        int before = Math.toIntExact(all.stream()
                .filter(other -> Long.compareUnsigned(other, member) < 0)
                .count());
        return new Turn(before, Math.max(all.size(), before + 1));
    }

    /** How much of a time passes before this turn, if all members share it evenly. */
    Duration within(Duration window) {
        return window.multipliedBy(place).dividedBy(members);
    }
}
