package dev.rekindle.node.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DistributionTest {
    @Test
    void findsOnlyKnownNames() {
        assertThat(Distribution.named("k3s")).contains(Distribution.K3S);
        assertThat(Distribution.named("later")).isEmpty();
    }
}
