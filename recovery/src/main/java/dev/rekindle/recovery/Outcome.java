package dev.rekindle.recovery;

import java.util.List;

/**
 * What a write was observed to do.
 *
 * @param notes why it failed, or how the result differs from the backup
 */
public record Outcome(Result result, List<String> notes) {
    /** The effect on one object or key. */
    public enum Result {
        CREATED,
        REPLACED,
        DELETED,
        /** It was written to a file. */
        EXPORTED,
        FAILED
    }

    public static Outcome of(Result result) {
        return new Outcome(result, List.of());
    }

    public static Outcome failed(String why) {
        return new Outcome(Result.FAILED, List.of(why));
    }
}
