package dev.rekindle.controller.volume;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class VolumeServerSecretTest {
    private static final URI PLACE = URI.create("https://keeper.rekindle-system.svc:8443");
    private static final Instant MADE = Instant.parse("2026-11-27T03:00:00Z");

    private final VolumeServerSecret secret = VolumeServerSecret.fresh(PLACE, MADE);

    @Test
    void renewsOneMonthBeforeExpiry() {
        assertThat(secret.isValidFor(PLACE, MADE)).isTrue();
        assertThat(secret.isValidFor(PLACE, MADE.plus(Duration.ofDays(336)))).isFalse();
    }

    /** Otherwise clients would reject the volume server for as long as the clock was ahead. */
    @Test
    void replacesCertificateThatIsNotYetValid() {
        assertThat(secret.isValidFor(PLACE, MADE.minus(Duration.ofHours(5)))).isFalse();
    }

    @Test
    void hidesSecretsInToString() {
        assertThat(new VolumeServerSecret(URI.create("https://volume.invalid"), "certificate", "hunter2", "hunter2")
                        .toString())
                .contains("volume.invalid")
                .doesNotContain("hunter2");
        assertThat(new VolumeServers.VolumeServerAccess(URI.create("https://volume.invalid"), "certificate", "hunter2")
                        .toString())
                .contains("volume.invalid")
                .doesNotContain("hunter2");
    }
}
