package dev.rekindle.cli.console;

/** How progress is displayed. */
enum ProgressStyle {
    /** Not shown. */
    HIDDEN,
    /** One terminal line that is redrawn. */
    BAR,
    /** A new line every few seconds. */
    LINES
}
