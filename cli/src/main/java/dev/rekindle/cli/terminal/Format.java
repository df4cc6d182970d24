package dev.rekindle.cli.terminal;

import java.util.Locale;

/** The output format. */
public enum Format {
    /** Lines and tables. */
    TEXT,
    /** One JSON object. */
    JSON;

    /** Returns the spelling used on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
