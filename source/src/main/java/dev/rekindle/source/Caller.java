package dev.rekindle.source;

import java.util.Map;

/** The program on whose behalf a store is opened. */
public interface Caller {
    /** Returns the variables that hold credentials and settings. */
    Map<String, String> environment();

    /** Shows one line to the user. It is not an error. */
    void note(String text);
}
