package dev.rekindle.controller.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.BackupAttempt;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.controller.ApiFixture;
import dev.rekindle.controller.backup.BackupStatuses.BackupId;
import dev.rekindle.controller.restore.steps.InstalledApi;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Only one of two competing controllers claims an attempt. */
@ApiServer
class AttemptClaimIT {
    private static final Instant NOW = Instant.parse("2026-11-27T03:00:00Z");

    @Test
    void secondClaimFails(KubernetesApi api, TestNamespace namespace) {
        try (ApiFixture site = ApiFixture.of(api, namespace)) {
            var statuses = new BackupStatuses(api.server().client(new InstalledApi(api, namespace.name()).user()));
            BackupId id = BackupId.of(site.backup("wanted", "nowhere", "http://127.0.0.1:1"));
            var rival = new AtomicBoolean();

            Optional<EtcdBackup> slower = statuses.claim(id, AttemptClaimIT::isFree, live -> {
                if (rival.compareAndSet(false, true)) {
                    assertThat(begin(statuses, id)).isPresent();
                }
                return new BackupStatusTransitions(live, NOW).started();
            });

            assertThat(slower).isEmpty();
            assertThat(begin(statuses, id)).as("it is taken").isEmpty();
            assertThat(site.get("wanted").getStatus().attempts())
                    .extracting(BackupAttempt::number)
                    .containsExactly(1);
        }
    }

    private static Optional<EtcdBackup> begin(BackupStatuses statuses, BackupId id) {
        return statuses.claim(id, AttemptClaimIT::isFree, live -> new BackupStatusTransitions(live, NOW).started());
    }

    private static boolean isFree(EtcdBackup live) {
        return BackupStatuses.of(live).attempts().isEmpty();
    }
}
