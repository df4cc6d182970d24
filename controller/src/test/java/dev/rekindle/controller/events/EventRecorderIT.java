package dev.rekindle.controller.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.controller.kube.InformerCaches;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Events on a real API server. */
@ApiServer
class EventRecorderIT {
    private static final Duration SOON = Duration.ofMinutes(1);

    @Test
    void twoControllersWriteOneEvent(KubernetesApi api, TestNamespace namespace) {
        var one = InformerCaches.create();
        var other = InformerCaches.create();
        try (var first = new EventRecorder(api.client(), InstantSource.system());
                var second = new EventRecorder(api.client(), InstantSource.system())) {
            first.observe(one);
            second.observe(other);
            EtcdBackup before = backup(namespace, 7, "Reconciling", "Running", "attempt 1 is running");
            EtcdBackup now = backup(namespace, 8, "Ready", "Completed", "stored 3.9 GB …" + "x".repeat(2_000));
            EtcdBackup later = backup(namespace, 9, "Reconciling", "Deleting", "its object goes");

            one.backups().notifyListeners(before, now);
            other.backups().notifyListeners(before, now);
            one.backups().notifyListeners(now, later);
            other.backups().notifyListeners(now, later);

            Await.until(
                    "both to be told of",
                    SOON,
                    () -> events(api, namespace.name()).size() == 2);
            other.backups().notifyListeners(before, now);
            other.backups().notifyListeners(later, backup(namespace, 10, "Stalled", "StoreDenied", "last"));
            Await.until(
                    "the last to be told of",
                    SOON,
                    () -> events(api, namespace.name()).stream()
                            .anyMatch(event -> event.getReason().equals("StoreDenied")));

            assertThat(events(api, namespace.name()))
                    .extracting(Event::getType, Event::getReason, Event::getAction)
                    .containsExactlyInAnyOrder(
                            tuple("Normal", "Completed", "Backup"),
                            tuple("Normal", "Deleting", "Backup"),
                            tuple("Warning", "StoreDenied", "Backup"));
            assertThat(events(api, namespace.name()))
                    .filteredOn(event -> event.getReason().equals("Completed"))
                    .allSatisfy(
                            event -> assertThat(event.getNote()).hasSize(1_022).startsWith("stored 3.9 GB"));
        }
    }

    /** Consecutive failures do not change the condition. */
    @Test
    void reportsEveryFailedScheduledRun(KubernetesApi api, TestNamespace namespace) {
        var watches = InformerCaches.create();
        try (var events = new EventRecorder(api.client(), InstantSource.system())) {
            events.observe(watches);
            EtcdBackupSchedule first = schedule(namespace, "hourly-1");
            EtcdBackupSchedule second = schedule(namespace, "hourly-2");

            watches.schedules().notifyListeners(first, first);
            watches.schedules().notifyListeners(first, second);
            watches.schedules().notifyListeners(second, second);

            Await.until(
                    "it to be told of",
                    SOON,
                    () -> !events(api, namespace.name()).isEmpty());
            assertThat(events(api, namespace.name())).singleElement().satisfies(event -> {
                assertThat(event.getReason()).isEqualTo("LastRunFailed");
                assertThat(event.getNote()).isEqualTo("hourly-2 failed");
            });
        }
    }

    @Core
    @Test
    void reportsFullVolumeButNotOldBackupOfNode(KubernetesApi api, TestNamespace namespace) {
        var watches = InformerCaches.create();
        try (var events = new EventRecorder(api.client(), InstantSource.system())) {
            events.observe(watches);
            EtcdBackup old = Serialization.unmarshal(
                    """
                    apiVersion: rekindle.dev/v1alpha1
                    kind: EtcdBackup
                    metadata: {name: old, namespace: %s, uid: 8f3a9c1e, creationTimestamp: "2026-11-28T00:00:00Z"}
                    spec: {source: {controlPlane: {}}, destination: {name: node}}
                    status: {completionTime: "2026-11-27T00:00:00Z", %s
                    """.formatted(
                                    namespace.name(),
                                    condition("Ready", "Completed", "stored").substring(1)),
                    EtcdBackup.class);
            String note = "at 2026-11-27T00:00:00Z the volume lacked 1 MB for a backup: retention deletes a";
            EtcdBackupSchedule full = schedule(namespace, "a");
            full.setStatus(Serialization.unmarshal(
                    "retention: {plannedTime: '2026-11-27T00:00:00Z', notes: ['" + note + "']}",
                    EtcdBackupScheduleStatus.class));

            watches.backups().notifyListeners(new EtcdBackup(), old);
            watches.schedules().notifyListeners(schedule(namespace, "a"), full);

            Await.until("an Event", SOON, () -> !events(api, namespace.name()).isEmpty());
            assertThat(events(api, namespace.name()))
                    .extracting(Event::getType, Event::getReason, Event::getNote)
                    .containsExactly(tuple("Warning", "StoreFull", note));
        }
    }

    private static EtcdBackupSchedule schedule(TestNamespace namespace, String failed) {
        return Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupSchedule
                metadata: {name: hourly, namespace: %s, uid: 7f3a9c1e, resourceVersion: "1"}
                spec: {schedule: "@hourly", template: {source: {statefulSet: {name: prod}}, destination: {name: offsite}}}
                status:
                  message: %2$s failed
                  lastFailure: {backup: %2$s, scheduledTime: "2026-11-27T00:00:00Z"}
                  conditions:
                  - {type: Reconciling, status: "True", lastTransitionTime: "2026-11-27T00:00:00Z", reason: LastRunFailed, message: ""}
                """.formatted(namespace.name(), failed), EtcdBackupSchedule.class);
    }

    /** Kubernetes does the same for its own cluster-scoped objects. */
    @Test
    void writesDestinationEventsToDefaultNamespace(KubernetesApi api) {
        var watches = InformerCaches.create();
        try (var events = new EventRecorder(api.client(), InstantSource.system())) {
            events.observe(watches);
            watches.destinations()
                    .notifyListeners(
                            destination("1", "{}"), destination("2", condition("Ready", "Available", "all works")));

            Await.until(
                    "it to be told of",
                    SOON,
                    () -> events(api, "default").stream()
                            .anyMatch(event -> event.getRegarding().getName().equals("offsite-of-events-test")
                                    && event.getReason().equals("Available")));
        }
    }

    /** The controller continues if it lacks permission or cannot reach the API server. */
    @Test
    void dropsEventsThatCannotBeWritten(KubernetesApi api, TestNamespace namespace) {
        var watches = InformerCaches.create();
        try (KubernetesClient nobody = api.server().client(api.serviceAccount(namespace.name(), "nobody"));
                var events = new EventRecorder(nobody, InstantSource.system())) {
            events.observe(watches);
            watches.backups()
                    .notifyListeners(
                            backup(namespace, 1, "Reconciling", "Running", "runs"),
                            backup(namespace, 2, "Ready", "Completed", "stored"));
        }
        watches.backups()
                .notifyListeners(
                        backup(namespace, 2, "Ready", "Completed", "stored"),
                        backup(namespace, 3, "Reconciling", "Deleting", "after the end"));

        assertThat(events(api, namespace.name())).isEmpty();
    }

    private static List<Event> events(KubernetesApi api, String namespace) {
        return api.client().events().v1().events().inNamespace(namespace).list().getItems();
    }

    private static EtcdBackup backup(TestNamespace namespace, int version, String type, String reason, String message) {
        return Serialization.unmarshal(
                """
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata: {name: nightly, namespace: %s, uid: 5f3a9c1e, resourceVersion: "%d"}
                spec: {source: {statefulSet: {name: prod}}, destination: {name: offsite}}
                status: %s
                """.formatted(namespace.name(), version, condition(type, reason, message)), EtcdBackup.class);
    }

    private static EtcdBackupDestination destination(String version, String status) {
        return Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupDestination
                metadata: {name: offsite-of-events-test, uid: 6f3a9c1e, resourceVersion: "%s"}
                spec: {namespaces: {from: All}, pvc: {claimName: x}}
                status: %s
                """.formatted(version, status), EtcdBackupDestination.class);
    }

    private static String condition(String type, String reason, String message) {
        return "{conditions: [{type: " + type
                + ", status: \"True\", lastTransitionTime: \"2026-11-27T00:00:00Z\", reason: " + reason
                + ", message: \"" + message + "\"}]}";
    }
}
