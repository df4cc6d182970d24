package dev.rekindle.controller.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schema.RekindleResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnknownEnumValuesTest {
    private final KubernetesSerialization client = UnknownEnumValues.serialization();

    @ParameterizedTest
    @ValueSource(
            classes = {
                EtcdBackup.class,
                EtcdBackupDestination.class,
                EtcdBackupPolicy.class,
                EtcdBackupSchedule.class,
                EtcdRestore.class,
                RestoreInjection.class
            })
    void areReadAsAbsentInEveryField(Class<? extends RekindleResource<?, ?>> type) {
        FutureResource later = FutureResource.of(type);

        RekindleResource<?, ?> read = client.unmarshal(later.json().toString(), type);

        assertThat(client.asJson(read)).doesNotContain(FutureResource.UNKNOWN_VALUE);
        assertThat(read.unknownInSpec().keySet())
                .isNotEmpty()
                .isEqualTo(later.unknown().tailSet("spec.").headSet("status"));
    }
}
