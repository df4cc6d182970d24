package dev.rekindle.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class SampledFilterTest {
    private static final List<String> EVERY_METHOD = List.of("a()", "b()", "c()", "d()", "always()", "rare()");

    /** Only {@link #selected} finds these methods, and never runs them. */
    @Sampled(oneIn = 2)
    abstract static class Methods {
        @Test
        void a() {}

        @Test
        void b() {}

        @Test
        void c() {}

        @Test
        void d() {}

        @Test
        @Sampled(oneIn = 1)
        void always() {}

        @Test
        @Sampled(oneIn = 4)
        void rare() {}
    }

    static class Subject extends Methods {}

    @Test
    void runsEachMethodOnceInItsNumberOfCommits() {
        List<List<String>> commits = IntStream.range(7, 11)
                .mapToObj(share -> selected(Integer.toString(share)))
                .toList();

        assertThat(commits.stream().flatMap(List::stream))
                .containsExactlyInAnyOrder(
                        "a()",
                        "a()",
                        "b()",
                        "b()",
                        "c()",
                        "c()",
                        "d()",
                        "d()",
                        "always()",
                        "always()",
                        "always()",
                        "always()",
                        "rare()");
        assertThat(commits)
                .allSatisfy(methods -> assertThat(methods)
                        .filteredOn(name -> name.matches(".\\(\\)"))
                        .hasSize(2));
    }

    @Test
    void runsEveryMethodWithoutAShareAndForSoak() {
        assertThat(selected(null)).containsExactlyInAnyOrderElementsOf(EVERY_METHOD);
        assertThat(selected("all")).containsExactlyInAnyOrderElementsOf(EVERY_METHOD);
    }

    private static List<String> selected(@Nullable String share) {
        TestPlan plan = LauncherFactory.create(LauncherConfig.builder()
                        .enablePostDiscoveryFilterAutoRegistration(false)
                        .addPostDiscoveryFilters(new SampledFilter(share))
                        .build())
                .discover(LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClass(Subject.class))
                        .build());
        return plan.getRoots().stream()
                .flatMap(root -> plan.getDescendants(root).stream())
                .filter(TestIdentifier::isTest)
                .map(TestIdentifier::getDisplayName)
                .toList();
    }
}
