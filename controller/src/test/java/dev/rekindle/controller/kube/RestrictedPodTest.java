package dev.rekindle.controller.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.destination.Toleration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestrictedPodTest {
    @Test
    void spellsTolerationsAsKubernetesDoes() {
        var converted = RestrictedPod.tolerations(List.of(
                        new Toleration("disk", Toleration.Operator.EXISTS, null, Toleration.Effect.PREFER_NO_SCHEDULE)))
                .getFirst();

        assertThat(converted.getOperator()).isEqualTo("Exists");
        assertThat(converted.getEffect()).isEqualTo("PreferNoSchedule");
    }
}
