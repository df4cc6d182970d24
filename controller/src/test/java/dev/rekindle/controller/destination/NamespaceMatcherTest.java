package dev.rekindle.controller.destination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.destination.NamespaceAccess;
import dev.rekindle.api.destination.NamespaceAccess.From;
import dev.rekindle.controller.destination.Destinations.NamespaceMatcher;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NamespaceMatcherTest {

    @Test
    void allMatchesEveryNamespace() {
        assertThat(NamespaceMatcher.permits(new NamespaceAccess(From.ALL, List.of(), null), "team-a", Map.of()))
                .isTrue();
    }

    @Test
    void namesMatchExactly() {
        var access = new NamespaceAccess(From.NAMES, List.of("team-a", "team-b"), null);

        assertThat(NamespaceMatcher.permits(access, "team-b", Map.of())).isTrue();
        assertThat(NamespaceMatcher.permits(access, "team-b2", Map.of())).isFalse();
        assertThat(NamespaceMatcher.permits(access, "team", Map.of())).isFalse();
    }

    @Test
    void requiresAllLabels() {
        var access = new NamespaceAccess(From.LABELS, List.of(), Map.of("tier", "gold", "backup", "yes"));

        assertThat(NamespaceMatcher.permits(access, "team-a", Map.of("tier", "gold", "backup", "yes", "other", "1")))
                .isTrue();
        assertThat(NamespaceMatcher.permits(access, "team-a", Map.of("tier", "gold")))
                .isFalse();
        assertThat(NamespaceMatcher.permits(access, "team-a", Map.of("tier", "gold", "backup", "no")))
                .isFalse();
    }

    @Test
    void emptySelectorMatchesNothing() {
        assertThat(NamespaceMatcher.permits(new NamespaceAccess(From.LABELS, List.of(), Map.of()), "team-a", Map.of()))
                .isFalse();
        assertThat(NamespaceMatcher.permits(new NamespaceAccess(From.LABELS, List.of(), null), "team-a", Map.of()))
                .isFalse();
    }
}
