package dev.rekindle.drill.check;

/** The result of a check. Only {@link #PROVED} counts as success. */
public enum DrillVerdict {
    /** The check ran and passed. */
    PROVED,
    /** The check ran and failed. */
    FAILED,
    /** The check was skipped after an earlier failure. */
    NOT_REACHED
}
