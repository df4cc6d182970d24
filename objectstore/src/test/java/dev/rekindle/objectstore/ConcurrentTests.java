package dev.rekindle.objectstore;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs independent, mostly idle tests concurrently. {@code junit-platform.properties} sets the parallelism. */
public final class ConcurrentTests {
    private ConcurrentTests() {}

    /** Creates a concurrent test. */
    public static DynamicTest test(String name, Executable check) {
        return DynamicTest.dynamicTest(test ->
                test.displayName(name).executionMode(ExecutionMode.CONCURRENT).executable(check));
    }
}
