package dev.rekindle.controller.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.controller.backup.DiscoveryLabels;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KnownBackupsTest {
    @Test
    void scopesWriterToNamespace() {
        KnownBackups known = KnownBackups.of("offsite", Stream.of(backup("", "")));

        assertThat(known.hasWriter("team-a", "own")).isTrue();
        assertThat(known.hasWriter("team-b", "own")).isFalse();
    }

    @Test
    void failedVerificationDoesNotHideCopies() {
        String status = "status: {phase: %s, discovered: {backupUid: lost, time: '2026-11-27T00:00:00Z'}}";

        assertThat(KnownBackups.of("offsite", Stream.of(backup("", status.formatted("Completed"))))
                        .hasWriter("team-a", "lost"))
                .isTrue();
        assertThat(KnownBackups.of("offsite", Stream.of(backup("", status.formatted("Failed"))))
                        .hasWriter("team-a", "lost"))
                .isFalse();
    }

    @Test
    void labelOrAnnotationAloneMeansAwaitingStatus() {
        assertThat(DiscoveryLabels.awaitsStatus(backup("labels: {rekindle.dev/discovered: offsite}", "")))
                .isTrue();
        assertThat(DiscoveryLabels.awaitsStatus(backup("annotations: {rekindle.dev/discovered-key: a/b/c.db}", "")))
                .isTrue();
        assertThat(DiscoveryLabels.awaitsStatus(backup("", ""))).isFalse();
    }

    private static EtcdBackup backup(String marks, String status) {
        return Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata:
                  name: b
                  namespace: team-a
                  uid: own
                  %s
                spec: {source: {statefulSet: {name: etcd}}, destination: {name: offsite}}
                %s
                """.formatted(marks, status), EtcdBackup.class);
    }
}
