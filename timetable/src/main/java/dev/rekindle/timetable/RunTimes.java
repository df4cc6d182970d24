package dev.rekindle.timetable;

import java.time.Instant;
import java.util.Optional;

/** A sequence of run times. */
@FunctionalInterface
interface RunTimes {
    /** Returns the next run time, or empty if there is none in the coming years. */
    Optional<Instant> next(Instant after);
}
