package dev.rekindle.testing;

/**
 * The seed of generated cases. It is fixed, so that a new failure points to a change of the code. {@code hack/nightly}
 * shifts all seeds with {@code -Dtests.seed}, and prints that option, which repeats its cases.
 */
public final class Seed {
    private static final long SHIFT = Long.getLong("tests.seed", 0);

    private Seed() {}

    public static long of(long fixed) {
        return fixed + SHIFT;
    }
}
