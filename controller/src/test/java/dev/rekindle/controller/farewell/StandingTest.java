package dev.rekindle.controller.farewell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.controller.farewell.FinalBackup.Standing;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;

/** Tests which EtcdBackup counts as the final backup of a cluster deleted at 03:00:00. */
class StandingTest {
    private static final String COMPLETED = "{phase: Completed, terminal: true}";

    @Test
    void acceptsCompleteBackupCreatedAfterDeletion() {
        assertThat(standing("03:00:01", COMPLETED)).isEqualTo(Standing.COMPLETE);
        assertThat(standing("03:00:01", "{phase: Failed, terminal: true}")).isEqualTo(Standing.FAILED);
        assertThat(standing("03:00:01", "{phase: Running, terminal: false}")).isEqualTo(Standing.UNDER_WAY);
        assertThat(standing("03:00:01", "null")).isEqualTo(Standing.UNDER_WAY);
    }

    @Test
    void rejectsOlderBackupBeyondClockSkew() {
        assertThat(standing("02:59:59", COMPLETED)).isEqualTo(Standing.COMPLETE);
        assertThat(standing("02:59:00", COMPLETED)).isEqualTo(Standing.ANOTHER);
    }

    @Test
    void truncatesLongClusterName() {
        assertThat(of("prod").name()).isEqualTo("prod-final-5f3a9c1e");
        assertThat(of("a".repeat(47) + "-".repeat(9) + "b").name()).isEqualTo("a".repeat(47) + "-final-5f3a9c1e");
    }

    private static Standing standing(String created, String status) {
        FinalBackup wanted = of("prod");
        EtcdBackup found = Serialization.unmarshal("""
                metadata: {name: prod-final-5f3a9c1e, creationTimestamp: "2026-11-27T%sZ"}
                spec: {source: {etcdCluster: {name: prod}}, destination: {name: offsite}}
                status: %s
                """.formatted(created, status), EtcdBackup.class);
        return wanted.standing(found);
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
