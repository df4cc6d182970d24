package dev.rekindle.controller.lineage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.EtcdRestore;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KnownRestoresTest {

    @Test
    void countsOnlyCompletedAndRolledBackRestores() {
        Stream<EtcdRestore> restores = Stream.of(
                restore("status: {phase: Completed, aftermath: {clusterId: aa}}"),
                restore("status: {phase: RolledBack, aftermath: {clusterId: bb}}"),
                restore("status: {phase: Failed, aftermath: {clusterId: cc}}"),
                restore("status: {phase: Restoring, aftermath: {clusterId: dd}}"),
                restore("status: {phase: Completed, aftermath: {revisionBump: 1}}"),
                restore("status: {phase: Cancelled, aftermath: {clusterId: ee, rolledBackRevision: 7}}"),
                restore("status: {phase: Cancelled, aftermath: {clusterId: ff}}"),
                restore("status: {phase: Completed, aftermath: {clusterId: nonsense}}"),
                restore(""));

        assertThat(restores.flatMap(restore -> KnownRestores.of(restore).stream()))
                .extracting(record -> record.kind() + " " + record.clusterId())
                .containsExactly("RESTORED aa", "UNDONE bb", "UNDONE ee");
    }

    private static EtcdRestore restore(String status) {
        return Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdRestore
                metadata: {name: r, namespace: team-a, creationTimestamp: '2026-11-27T03:16:00Z'}
                spec: {source: {backup: {name: b}}, target: {etcdCluster: {name: prod}}}
                %s
                """.formatted(status), EtcdRestore.class);
    }
}
