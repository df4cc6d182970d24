package dev.rekindle.controller.restore.target;

/** How the layout was determined. */
public enum Evidence {
    /** From objects that the owner created for this target. */
    SEEN,
    /** From the owner's other clusters or the default, because the target has no objects yet. */
    GUESSED
}
