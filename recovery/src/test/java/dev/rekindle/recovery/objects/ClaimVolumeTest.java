package dev.rekindle.recovery.objects;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimVolumeTest {
    private static final ObjectName CLAIM = new ObjectName(ObjectName.CLAIMS, "shop", "data");

    @ParameterizedTest
    @CsvSource({
        "Retain, shop, data, old, false, RELEASED",
        "Retain, shop, data, old, true, DELETED",
        "Delete, shop, data, old, false, DELETED",
        "Recycle, shop, data, old, false, DELETED",
        "Delete, shop, data, '', false, RESERVED",
        "Retain, '', '', '', false, RESERVED",
        "Retain, shop, other, '', false, TAKEN",
        "Retain, other, data, new, false, TAKEN"
    })
    void judgesALivingVolume(
            String policy, String namespace, String name, String uid, boolean terminating, ClaimVolume fate) {
        KubeObject live = volume(policy);
        if (!name.isEmpty()) {
            live.tree()
                    .withObject("/spec/claimRef")
                    .put("namespace", namespace)
                    .put("name", name)
                    .put("uid", uid);
        }
        if (terminating) {
            live.metadata().put("deletionTimestamp", "2026-01-01T00:00:00Z");
        }
        assertThat(ClaimVolume.of(CLAIM, Optional.of(volume("Retain")), Optional.of(live)))
                .isEqualTo(fate);
    }

    @ParameterizedTest
    @CsvSource({"Retain, RETAINED", "Delete, DELETED"})
    void judgesAMissingVolumeByItsOldPolicy(String policy, ClaimVolume fate) {
        assertThat(ClaimVolume.of(CLAIM, Optional.of(volume(policy)), Optional.empty()))
                .isEqualTo(fate);
    }

    @Test
    void replacementKeepsTheLivingClaimAndRetain() {
        KubeObject live = volume("Retain");
        live.tree().withObject("/spec/claimRef").put("name", "other").put("uid", "new");
        assertThat(ObjectEdits.forReplacement(volume("Delete"), live).at("/spec"))
                .isEqualTo(live.at("/spec"));
    }

    private static KubeObject volume(String policy) {
        var volume = new KubeObject(ObjectName.VOLUMES, KubeObject.JSON.createObjectNode(), false);
        volume.set(ClaimVolume.POLICY, volume.tree().textNode(policy));
        return volume;
    }
}
