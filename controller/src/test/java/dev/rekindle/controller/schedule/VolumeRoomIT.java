package dev.rekindle.controller.schedule;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.volume.SimulatedVolumeServer;
import dev.rekindle.controller.volume.VolumeServers;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up an etcd of 2 MB to a volume that has room for four such backups. */
@ApiServer
class VolumeRoomIT {
    @Test
    void oldBackupsGiveWayAsFarAsRetentionAllows(KubernetesApi api, TestNamespace namespace, @TempDir Path work)
            throws IOException {
        try (var volume = SimulatedVolumeServer.below(work);
                EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
                var fixture = new ScheduleFixture(api, namespace, volume.pods())) {
            volume.limitTo(10_000_000);
            String destination = serve(fixture, volume);
            grow(etcd, 20);
            fixture.takeBackups();
            fixture.site.backup("by-hand", destination, etcd.clientUrl());
            fixture.site.awaitEnd("by-hand");
            fixture.create(destination, etcd.clientUrl(), "retention: {keepLast: 2, minAge: 0s}");
            for (int hour = 1; hour <= 3; hour++) {
                run(fixture, hour, 0, BackupPhase.COMPLETED);
            }
            assertThat(RoomNote.of(fixture.schedule())).isEmpty();

            // A backup that no rule keeps goes first, so the first attempt succeeds.
            run(fixture, 4, 0, BackupPhase.COMPLETED);
            assertHas(fixture, "retention deletes " + fixture.name(1), 2, 3, 4);

            fixture.change("{\"spec\": {\"template\": {\"maxAttempts\": 5}, \"retention\": {\"keepLast\": 9}}}");
            run(fixture, 5, 0, BackupPhase.RETRYING);
            assertHas(fixture, "set retention.makesRoom", 2, 3, 4, 5);

            fixture.change("{\"spec\": {\"retention\": {\"makesRoom\": true, \"dryRun\": true}}}");
            run(fixture, 5, 1, BackupPhase.RETRYING);
            assertHas(fixture, "would delete " + fixture.name(2), 2, 3, 4, 5);

            // The oldest is in use, so the next gives way.
            fixture.site.apply("""
                    apiVersion: rekindle.dev/v1alpha1
                    kind: EtcdRestore
                    metadata: {name: back, namespace: %s}
                    spec: {source: {backup: {name: %s}}, target: {statefulSet: {name: etcd}}}
                    """.formatted(namespace.name(), fixture.name(2)));
            fixture.change("{\"spec\": {\"retention\": {\"dryRun\": false}}}");
            run(fixture, 5, 2, BackupPhase.RETRYING);
            run(fixture, 5, 3, BackupPhase.COMPLETED);
            assertHas(fixture, "retention deletes " + fixture.name(3), 2, 4, 5);

            // etcd outgrows the estimate, and a failed attempt corrects that.
            api.client()
                    .resources(EtcdRestore.class)
                    .inNamespace(namespace.name())
                    .delete();
            grow(etcd, 15);
            run(fixture, 6, 0, BackupPhase.RETRYING);
            run(fixture, 6, 1, BackupPhase.RETRYING);
            run(fixture, 6, 2, BackupPhase.COMPLETED);
            assertHas(fixture, "retention deletes " + fixture.name(4), 5, 6);
            assertThat(requireNonNull(fixture.status().retention()).removed()).isEqualTo(4);
        }
    }

    private static String serve(ScheduleFixture fixture, SimulatedVolumeServer volume) {
        String name = fixture.site.volume("backups");
        KubernetesClient client = fixture.site.client();
        assertThatThrownBy(() -> new VolumeServers(client, fixture.install, fixture.clock)
                        .ensure(client.resources(EtcdBackupDestination.class)
                                .withName(name)
                                .require()))
                .hasMessageContaining("not ready");
        volume.serve(client, fixture.site.namespace(), name, "production/");
        return name;
    }

    /** Adds 100 kB for each step. It drops the free pages, whose number depends on the machine's load. */
    private static void grow(EtcdProcess etcd, int steps) {
        for (int i = 0; i < steps * 10; i++) {
            etcd.api().put("key", "x".repeat(9_500));
        }
        etcd.api().maintenance().defragment();
    }

    /** Moves the clock, which starts one attempt, and reconciles its result. */
    private static void run(ScheduleFixture fixture, int hour, int minute, BackupPhase result) {
        fixture.moveClockTo(hour, minute);
        fixture.reconcile();
        fixture.site.await(
                fixture.name(hour),
                "at the end of an attempt",
                status -> status.attempts().size() > minute
                        && status.attempts().getLast().endTime() != null);
        EtcdBackupStatus status = fixture.site.get(fixture.name(hour)).getStatus();
        assertThat(status.phase()).as("%d:%d %s", hour, minute, status).isEqualTo(result);
        fixture.reconcile();
        Await.until(
                "deletions to end",
                Duration.ofMinutes(3),
                () -> fixture.backups().stream().noneMatch(EtcdBackup::isMarkedForDeletion));
    }

    private static void assertHas(ScheduleFixture fixture, String note, int... hours) {
        assertThat(RoomNote.of(fixture.schedule()).orElseThrow().text()).contains(note);
        assertThat(fixture.names())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(Stream.of("by-hand"), IntStream.of(hours).mapToObj(fixture::name))
                                .toList());
    }
}
