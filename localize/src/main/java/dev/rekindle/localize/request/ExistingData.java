package dev.rekindle.localize.request;

/** How to treat a target that contains data that this restore did not create. */
public enum ExistingData {
    /** Leave it unchanged and fail with {@code TargetNotEmpty}. */
    REFUSE,
    /** Move it to {@code <data-dir>/.rekindle/archive-<token>} once the new data is verified. */
    ARCHIVE
}
