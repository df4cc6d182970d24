package dev.rekindle.controller.lineage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.repository.history.RestoredClusters;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KnownRestoresTest {

    @Test
    void countsOnlyCompletedAndRolledBackRestores() {
        RestoredClusters known = KnownRestores.of(Stream.of(
                restore("status: {phase: Completed, aftermath: {clusterId: aa}}"),
                restore("status: {phase: RolledBack, aftermath: {clusterId: bb}}"),
                restore("status: {phase: Failed, aftermath: {clusterId: cc}}"),
                restore("status: {phase: Restoring, aftermath: {clusterId: dd}}"),
                restore("status: {phase: Completed, aftermath: {revisionBump: 1}}"),
                restore("")));

        assertThat(known).isEqualTo(new RestoredClusters(Set.of("aa"), Set.of("bb")));
    }

    private static EtcdRestore restore(String status) {
        return Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdRestore
                metadata: {name: r, namespace: team-a}
                spec: {source: {backup: {name: b}}, target: {etcdCluster: {name: prod}}}
                %s
                """.formatted(status), EtcdRestore.class);
    }
}
