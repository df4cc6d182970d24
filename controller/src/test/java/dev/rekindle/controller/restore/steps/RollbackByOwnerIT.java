package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * An in-place restore of three members fails midway. Under every owner, the old data serves again or the message gives
 * its location.
 */
@ApiServer
@Slow
class RollbackByOwnerIT {
    private static final Duration SOON = Duration.ofMinutes(1);

    private static EtcdCluster etcd;
    private InstalledApi installed;

    @BeforeAll
    static void start(@TempDir Path data) {
        etcd = OwnerFixture.members(EtcdVersion.V3_6, data);
    }

    @AfterAll
    static void stop() {
        etcd.close();
    }

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace) {
        installed = InstalledApi.complete(api, namespace);
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN_SET", "OPERATOR_SET"})
    void rollsBackIfThirdMemberFails(SimulatedOwner owner) throws Exception {
        var fixture = new OwnerFixture(installed, etcd, owner);
        fixture.refusesToRestore("ec-2");
        var phases = new CopyOnWriteArrayList<RestorePhase>();
        try (var restore = new SimulatedRestore(fixture);
                Watch _ = watch(phases)) {
            restore.runToEnd();

            restore.assertRolledBack(OwnerFixture.names());
            Await.until("its last phase to be told", SOON, () -> phases.contains(RestorePhase.ROLLED_BACK));
            assertThat(phases.stream().distinct())
                    .containsExactly(RestorePhase.RESTORING, RestorePhase.ROLLING_BACK, RestorePhase.ROLLED_BACK);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "BARE_PODS,   creates no other pod without a quorum,                  in its original place",
        "ORDERED_SET, creates a pod only when all earlier pods are ready, in /data/archive-x"
    })
    void rollsBackOthersIfFirstHadLostItsData(SimulatedOwner owner, String why, String place) throws Exception {
        var fixture = new OwnerFixture(installed, etcd, owner);
        fixture.volume("ec-0").lose();
        try (var restore = new SimulatedRestore(fixture)) {
            PastedCommand command = restore.runUntilCommand();
            assertThat(restore.status().message())
                    .contains(
                            "0 of 3 members",
                            "ec-0 refused: had no member",
                            why,
                            "ec-1 " + place + " on claim etcd-data-ec-1, ec-2 " + place + " on claim etcd-data-ec-2");

            command.run(installed).orFail();
            restore.runToEnd();

            restore.assertRolledBack(List.of("ec-1", "ec-2"));
        }
    }

    @Test
    void servesOldDataIfOnePodTimesOut() throws Exception {
        var fixture = new OwnerFixture(installed, etcd, SimulatedOwner.PLAIN_SET);
        try (var restore = new SimulatedRestore(fixture)) {
            rollBackUntilTimeout(fixture, restore, List.of("ec-2"));

            restore.assertRolledBack(List.of("ec-0", "ec-1"));
            assertThat(restore.status().message())
                    .contains(
                            "ec-2 has not been created yet, and its old data is in /data/archive-x on claim etcd-data-ec-2");
        }
    }

    @Core
    @Test
    void reportsOldDataLocationIfTooManyPodsTimeOut() throws Exception {
        var fixture = new OwnerFixture(installed, etcd, SimulatedOwner.PLAIN_SET);
        try (var restore = new SimulatedRestore(fixture)) {
            rollBackUntilTimeout(fixture, restore, List.of("ec-1", "ec-2"));

            assertThat(restore.status().phase()).isEqualTo(RestorePhase.FAILED);
            assertThat(restore.status().message())
                    .contains(
                            "took longer than 30m",
                            "1 of 3 members",
                            "ec-1 has not been created yet, and its old data is in /data/archive-x on claim etcd-data-ec-1",
                            "to roll back, scale the owner of the pods to 0");
        }
    }

    /** Runs until the rollback times out on the missing pods. */
    private static void rollBackUntilTimeout(OwnerFixture fixture, SimulatedRestore restore, List<String> unmade) {
        restore.until("it to turn back", () -> restore.status().phase() == RestorePhase.ROLLING_BACK);
        fixture.ownerCannotCreate(unmade);
        restore.until(
                "the others to be back",
                () -> restore.status().members().stream()
                                .filter(member -> "RolledBack".equals(member.state()))
                                .count()
                        == OwnerFixture.MEMBERS - unmade.size());
        restore.advanceClock(Duration.ofHours(1));
        restore.runToEnd();
    }

    private Watch watch(List<RestorePhase> phases) {
        return installed
                .admin()
                .resources(EtcdRestore.class)
                .inNamespace(installed.namespace())
                .watch(new Watcher<>() {
                    @Override
                    public void eventReceived(Action action, EtcdRestore restore) {
                        Optional.ofNullable(restore.getStatus())
                                .map(EtcdRestoreStatus::phase)
                                .ifPresent(phases::add);
                    }

                    @Override
                    public void onClose(WatcherException cause) {
                        throw new AssertionError(cause);
                    }
                });
    }
}
