package dev.rekindle.recovery;

import java.util.List;

/**
 * How one object or key of the backup compares with the living cluster. Its texts contain no secret.
 *
 * @param subject what the {@link RecoveryTarget} needs to write it
 * @param group its row in the summary, such as its kind
 * @param changes the fields that differ
 * @param notes what to know before it is written, or why it is not
 */
public record Difference<T>(
        T subject, String group, String name, State state, List<String> changes, List<String> notes) {
    /** The result of the comparison. */
    public enum State {
        /** Only the backup has it. */
        MISSING,
        /** Both have it, with different contents. */
        CHANGED,
        EQUAL,
        /** Only the living cluster has it. */
        NEWER,
        /** It was not chosen, but something that was needs it. */
        OFFERED,
        /** The cluster creates it, or it was obsolete. */
        LEFT_OUT,
        /** It cannot come back. */
        BLOCKED
    }
}
