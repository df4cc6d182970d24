package dev.rekindle.objectstore.url;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ParametersTest {
    @Test
    void comparesValuesButShowsOnlyNames() {
        assertThat(Parameters.parse("region=a"))
                .isEqualTo(Parameters.parse("region=a"))
                .hasSameHashCodeAs(Parameters.parse("region=a"))
                .isNotEqualTo(Parameters.parse("region=b"))
                .hasToString("[region]");
    }
}
