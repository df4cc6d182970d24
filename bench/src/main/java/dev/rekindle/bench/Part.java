package dev.rekindle.bench;

import java.util.Locale;
import java.util.Optional;

/** A group of measurements that runs and is stored on its own. */
enum Part {
    START,
    VERIFY,
    RESTORE,
    BACKUP,
    WRITES,
    THREADS,
    LIMITS,
    COLD,
    REAL_SMALL,
    REAL_LARGE,
    REPLAY,
    RECORDER,
    SALVAGE,
    LARGE_VERIFY,
    LARGE_RESTORE,
    LARGE_BACKUP,
    LARGE_WRITES;

    /** Returns the part that repeats this one with the large snapshot. */
    Optional<Part> large() {
        return switch (this) {
            case VERIFY -> Optional.of(LARGE_VERIFY);
            case RESTORE -> Optional.of(LARGE_RESTORE);
            case BACKUP -> Optional.of(LARGE_BACKUP);
            case WRITES -> Optional.of(LARGE_WRITES);
            default -> Optional.empty();
        };
    }

    /** Returns the name for {@code --only}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
