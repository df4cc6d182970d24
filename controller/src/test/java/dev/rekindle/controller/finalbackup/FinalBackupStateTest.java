package dev.rekindle.controller.finalbackup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.controller.finalbackup.FinalBackup.State;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;

/** Tests which EtcdBackup counts as the final backup of a cluster deleted at 03:00:00. */
class FinalBackupStateTest {
    private static final String COMPLETED = "{phase: Completed, terminal: true}";

    @Test
    void acceptsCompleteBackupCreatedAfterDeletion() {
        assertThat(standing("03:00:01", COMPLETED)).isEqualTo(State.COMPLETE);
        assertThat(standing("03:00:01", "{phase: Failed, terminal: true}")).isEqualTo(State.FAILED);
        assertThat(standing("03:00:01", "{phase: Running, terminal: false}")).isEqualTo(State.IN_PROGRESS);
        assertThat(standing("03:00:01", "null")).isEqualTo(State.IN_PROGRESS);
    }

    @Test
    void rejectsOlderBackupBeyondClockSkew() {
        assertThat(standing("02:59:59", COMPLETED)).isEqualTo(State.COMPLETE);
        assertThat(standing("02:59:00", COMPLETED)).isEqualTo(State.UNRELATED);
    }

    @Test
    void truncatesLongClusterName() {
        assertThat(of("prod").name()).isEqualTo("prod-final-5f3a9c1e");
        assertThat(of("a".repeat(47) + "-".repeat(9) + "b").name()).isEqualTo("a".repeat(47) + "-final-5f3a9c1e");
    }

    private static State standing(String created, String status) {
        FinalBackup wanted = of("prod");
        EtcdBackup found = Serialization.unmarshal("""
                metadata: {name: prod-final-5f3a9c1e, creationTimestamp: "2026-11-27T%sZ"}
                spec: {source: {etcdCluster: {name: prod}}, destination: {name: offsite}}
                status: %s
                """.formatted(created, status), EtcdBackup.class);
        return wanted.stateOf(found);
    }

    private static FinalBackup of(String cluster) {
        return new FinalBackup(
                Serialization.unmarshal("""
                        apiVersion: operator.etcd.io/v1alpha1
                        kind: EtcdCluster
                        metadata: {name: %s, uid: 5f3a9c1e-0b44, deletionTimestamp: "2026-11-27T03:00:00Z"}
                        """.formatted(cluster), GenericKubernetesResource.class), "offsite");
    }
}
