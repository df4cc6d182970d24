package dev.rekindle.localize.datadir;

/** Called right before each disk change. Tests use it to abort the run there; it does nothing in production. */
@FunctionalInterface
public interface CrashHook {
    /** Does nothing. */
    CrashHook NONE = _ -> {};

    /** Signals that the step at {@code point} is next. */
    void hit(CrashPoint point);
}
