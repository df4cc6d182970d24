package dev.rekindle.recovery.objects;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObjectRulesTest {
    @ParameterizedTest
    @CsvSource({
        "secrets, helm.sh/release.v1, '', release, true",
        "secrets, Opaque, helm, release, true",
        "configmaps, '', helm, release, true",
        "configmaps, '', helm, settings, false",
        "configmaps, '', team-a, release, false",
        "secrets, Opaque, '', release, false",
        "widgets.example.com, helm.sh/release.v1, helm, release, false"
    })
    void leavesOnlyHelmRecordsOutOfACopy(String resource, String type, String owner, String key, boolean leftOut) {
        var object = new KubeObject(resource, KubeObject.JSON.createObjectNode().put("type", type), false);
        object.metadata().putObject("labels").put("owner", owner);
        object.tree().putObject("data").put(key, "");
        assertThat(ObjectRules.whyNotCopied(object).isPresent()).isEqualTo(leftOut);
    }
}
