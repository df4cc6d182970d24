package dev.rekindle.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Appends "tier class#method" to the file in {@code tests.inventory} for each test method. JUnit calls this filter before
 * those for tags, so {@code hack/test} can count what it leaves out. The filter excludes nothing.
 */
public final class TestInventory implements PostDiscoveryFilter {
    private final @Nullable String file;

    public TestInventory() {
        this(System.getProperty("tests.inventory"));
    }

    TestInventory(@Nullable String file) {
        this.file = file;
    }

    @Override
    public FilterResult apply(TestDescriptor test) {
        if (file != null && test.getSource().orElse(null) instanceof MethodSource method) {
            String line = "%s %s#%s\n".formatted(tier(test, method), method.getClassName(), method.getMethodName());
            try {
                Files.writeString(Path.of(file), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return FilterResult.included("listed");
    }

    private static String tier(TestDescriptor test, MethodSource method) {
        return Stream.of("smoke", "cluster", "images", "soak", "core", "slow")
                .filter(tag -> test.getTags().contains(TestTag.create(tag)))
                .findFirst()
                .orElse(method.getClassName().matches(".*IT(\\$.*)?") ? "second" : "unit");
    }
}
