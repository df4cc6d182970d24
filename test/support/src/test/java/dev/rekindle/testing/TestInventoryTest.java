package dev.rekindle.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class TestInventoryTest {
    /** The test below discovers these methods, and nothing runs them. */
    abstract static class Methods {
        @Test
        void plain() {}

        @Slow
        @Test
        void slow() {}

        @Core
        @Slow
        @Test
        void both() {}

        @Tag("soak")
        @Test
        void soak() {}
    }

    static class SubjectIT extends Methods {}

    @Test
    void listsTheTierOfMethodsThatTagsExclude(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("inventory");

        TestPlan plan = LauncherFactory.create(LauncherConfig.builder()
                        .enablePostDiscoveryFilterAutoRegistration(false)
                        .addPostDiscoveryFilters(new TestInventory(file.toString()))
                        .build())
                .discover(LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClass(SubjectIT.class))
                        .filters(TagFilter.includeTags("core"))
                        .build());

        assertThat(plan.countTestIdentifiers(TestIdentifier::isTest)).isOne();
        assertThat(Files.readAllLines(file))
                .map(line -> line.replace(SubjectIT.class.getName(), ""))
                .containsExactlyInAnyOrder("second #plain", "slow #slow", "core #both", "soak #soak");
    }
}
