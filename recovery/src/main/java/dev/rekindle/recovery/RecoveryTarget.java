package dev.rekindle.recovery;

import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;

/** A chosen part of a snapshot, and the living cluster that gets it back. */
public interface RecoveryTarget<T> {
    /** Compares the two. Changes nothing. */
    List<Difference<T>> compare() throws IOException, CommandFailedException, InterruptedException;

    /**
     * Removes these differences, each only if its subject is still as it was compared. One that is refused does not stop the others.
     *
     * @param outcomes takes the given instances; thread-safe
     */
    void write(List<Difference<T>> chosen, BiConsumer<Difference<T>, Outcome> outcomes)
            throws IOException, CommandFailedException, InterruptedException;
}
