package dev.rekindle.recovery.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.ByteString;
import dev.rekindle.testing.Slow;

/**
 * Any bytes as a stored object: one that can be written again, or a refusal that quotes nothing. A normal test run replays the seeds; with {@code
 * JAZZER_FUZZ=1} Jazzer makes up new ones.
 */
@Slow
class KubeObjectFuzzIT {
    @FuzzTest(maxDuration = "60s")
    void decodesAnyObject(byte[] input) {
        try {
            KubeObject object = KubeObject.decode("secrets", ByteString.copyFrom(input));

            assertThat(object.encode()).isNotEmpty();
            assertThat(ManifestYaml.of(ObjectEdits.authored(object, true).tree()))
                    .isNotEmpty();
        } catch (RefusedException e) {
            assertThat(e.getMessage())
                    .isIn(
                            "it is not a Kubernetes object in protobuf or JSON",
                            "it has too many fields, or they are too long or nested too deeply",
                            "it is larger than 16 MiB");
        }
    }
}
