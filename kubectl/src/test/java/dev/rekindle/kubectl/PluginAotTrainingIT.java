package dev.rekindle.kubectl;

import static org.assertj.core.api.Assertions.assertThatNoException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("soak")
class PluginAotTrainingIT {
    @Test
    void runsWithoutCluster() {
        assertThatNoException().isThrownBy(() -> PluginAotTraining.main(new String[0]));
    }
}
