package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import org.junit.jupiter.api.Test;

@ApiServer
class RestoreStatusStoreIT {
    /** Otherwise one would undo the other's decisions. */
    @Test
    void rejectsSecondWriteOfSameVersion(KubernetesApi api, TestNamespace namespace) {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            var fixture = new SingleMemberFixture(InstalledApi.complete(api, namespace), etcd);
            EtcdRestore read = fixture.pinned();
            var statuses = new RestoreStatusStore(fixture.installed().controller());
            RestoreStatusDraft first = RestoreStatusDraft.of(read, Clock.systemUTC());
            first.status().attempts(1);
            RestoreStatusDraft second = RestoreStatusDraft.of(read, Clock.systemUTC());
            second.transition(RestorePhase.FAILED, Reason.BOOT_FAILED, "another view");

            statuses.write(read, first);

            assertThatExceptionOfType(KubernetesClientException.class)
                    .isThrownBy(() -> statuses.write(read, second))
                    .satisfies(refused -> assertThat(refused.getCode()).isEqualTo(409));
            assertThat(fixture.status().phase()).isEqualTo(RestorePhase.RESTORING);
            assertThat(fixture.status().attempts()).isEqualTo(1);
        }
    }
}
