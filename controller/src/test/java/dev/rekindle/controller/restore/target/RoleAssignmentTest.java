package dev.rekindle.controller.restore.target;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.PodRole;
import dev.rekindle.controller.restore.target.Targets.RoleAssignment;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The expected roles follow the behaviour of real operators. */
class RoleAssignmentTest {
    private static final List<String> THREE = List.of("prod-0", "prod-1", "prod-2");

    @Test
    void everyPodOfAPlainSetIsAMember() {
        assertThat(text(RoleAssignment.ofStaticSet(THREE))).isEqualTo("prod-0 Member, prod-1 Member, prod-2 Member");
    }

    @Test
    void newOperatorClusterHasOnlySeed() {
        assertThat(text(RoleAssignment.ofOperatorSet(THREE, Set.of(), Set.of())))
                .isEqualTo("prod-0 Seed");
        assertThat(text(RoleAssignment.ofBarePods(THREE, Set.of()))).isEqualTo("prod-0 Seed");
    }

    @Test
    void podsWithLeftoverVolumesAreJoiners() {
        assertThat(text(RoleAssignment.ofOperatorSet(THREE, Set.of(), Set.copyOf(THREE))))
                .isEqualTo("prod-0 Seed, prod-1 Joiner, prod-2 Joiner");
        assertThat(text(RoleAssignment.ofOperatorSet(THREE, Set.of(), Set.of("prod-2"))))
                .isEqualTo("prod-0 Seed, prod-2 Joiner");
    }

    @Test
    void restoresWholeInitialClusterInPlace() {
        assertThat(text(RoleAssignment.ofOperatorSet(THREE, Set.copyOf(THREE), Set.copyOf(THREE))))
                .isEqualTo("prod-0 Member, prod-1 Member, prod-2 Member");
    }

    @Test
    void podsOutsideInitialClusterAreJoiners() {
        assertThat(text(RoleAssignment.ofOperatorSet(THREE, Set.of("prod-0"), Set.copyOf(THREE))))
                .isEqualTo("prod-0 Seed, prod-1 Joiner, prod-2 Joiner");
        assertThat(text(RoleAssignment.ofOperatorSet(THREE, Set.of("prod-0", "prod-1"), Set.copyOf(THREE))))
                .isEqualTo("prod-0 Member, prod-1 Member, prod-2 Joiner");
    }

    @Test
    void barePodsStartFromSeedEvenInPlace() {
        assertThat(text(RoleAssignment.ofBarePods(THREE, Set.copyOf(THREE))))
                .isEqualTo("prod-0 Seed, prod-1 Joiner, prod-2 Joiner");
    }

    private static String text(List<PodRole> roles) {
        return roles.stream()
                .map(role -> role.pod() + " "
                        + switch (role.role()) {
                            case SEED -> "Seed";
                            case MEMBER -> "Member";
                            case JOINER -> "Joiner";
                        })
                .collect(Collectors.joining(", "));
    }
}
