package dev.rekindle.controller.metrics;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.Serialization;

/** Builds resources with statuses as controllers write them. */
final class MetricFixtures {
    private MetricFixtures() {}

    /** Builds an hourly schedule created at midnight. {@code more} adds spec fields in YAML flow style. */
    static EtcdBackupSchedule schedule(String name, String more, String status) {
        return Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupSchedule
                metadata: {name: %1$s, namespace: shop, uid: uid-%1$s, creationTimestamp: "2026-11-27T00:00:00Z"}
                spec: {schedule: "0 * * * *", template: {source: {statefulSet: {name: prod}}, destination: {name: offsite}}%2$s}
                status: %3$s
                """.formatted(name, more, status), EtcdBackupSchedule.class);
    }

    /** Builds a schedule that copies to these destinations. */
    static EtcdBackupSchedule copying(String name, String copies) {
        return Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupSchedule
                metadata: {name: %1$s, namespace: shop, uid: uid-%1$s, creationTimestamp: "2026-11-27T00:00:00Z"}
                spec: {schedule: "0 * * * *", template: {source: {statefulSet: {name: prod}}, destination: {name: offsite}, copies: %2$s}}
                """.formatted(name, copies), EtcdBackupSchedule.class);
    }

    /** Builds a completed backup of the schedule {@code copied} with this copy status. */
    static EtcdBackup copied(int hour, String copy) {
        return backup("copied", hour, """
                {phase: Completed, terminal: true, completionTime: "2026-11-27T%1$02d:01:00Z",
                 object: {destination: offsite, key: a/b/%1$d.db, size: 600, sha256: "00"}, copies: [%2$s]}
                """.formatted(hour, copy));
    }

    /** Builds a completed backup. {@code rows} is the result of its HashKV verification. */
    static EtcdBackup complete(String schedule, int hour, String rows) {
        return backup(schedule, hour, """
                {phase: Completed, terminal: true, startTime: "2026-11-27T%1$02d:00:00Z", completionTime: "2026-11-27T%1$02d:01:00Z",
                 object: {destination: offsite, key: a/b/%1$d.db, size: 600, sha256: "00"},
                 snapshot: {size: 1000, sha256: "00", revision: %1$d, totalKeys: 20, liveKeys: 10},
                 source: {clusterId: a, memberId: b, members: [{id: b, verdict: equal}, {id: c, verdict: differs}]},
                 verification: [{layer: Trailer, result: Passed}, {layer: Structure, result: Passed}, {layer: HashKv, result: %2$s},
                                {layer: Store, result: Passed}, {layer: Manifest, result: Passed}],
                 timings: {streamMilliseconds: 1500, totalMilliseconds: 2500},
                 attempts: [{number: 1, id: a-1, startTime: "2026-11-27T%1$02d:00:00Z", endTime: "2026-11-27T%1$02d:01:00Z"}]}
                """.formatted(hour, rows));
    }

    /** Builds a backup with this status. An empty schedule name means none. */
    static EtcdBackup backup(String schedule, int hour, String status) {
        String labels = schedule.isEmpty()
                ? "{}"
                : "{rekindle.dev/schedule: " + schedule + ", rekindle.dev/schedule-uid: uid-" + schedule + "}";
        return Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata:
                  name: %1$s-%2$02d
                  namespace: shop
                  uid: uid-%1$s-%2$02d
                  creationTimestamp: "2026-11-27T%2$02d:00:00Z"
                  labels: %3$s
                  annotations: {rekindle.dev/scheduled-time: "2026-11-27T%2$02d:00:00Z"}
                spec: {source: {statefulSet: {name: prod}}, destination: {name: offsite}}
                status: %4$s
                """.formatted(schedule, hour, labels, status.strip()), EtcdBackup.class);
    }

    /** Builds a restore into {@code StatefulSet/prod}. */
    static EtcdRestore restore(String name, String more, String status) {
        return Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdRestore
                metadata: {name: %s, namespace: shop, creationTimestamp: "2026-11-27T00:00:00Z"}
                spec: {source: {backup: {name: x}}, target: {statefulSet: {name: prod}}%s}
                status: %s
                """.formatted(name, more, status), EtcdRestore.class);
    }

    /** Builds a destination. {@code more} adds spec fields. */
    static EtcdBackupDestination destination(String name, String more, String status) {
        return Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupDestination
                metadata: {name: %s, creationTimestamp: "2026-11-27T00:00:00Z"}
                spec: {namespaces: {from: All}, pvc: {claimName: x}%s}
                status: %s
                """.formatted(name, more, status), EtcdBackupDestination.class);
    }

    /** Builds a policy for all namespaces. */
    static EtcdBackupPolicy policy(String name, String status) {
        return Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupPolicy
                metadata: {name: %s, creationTimestamp: "2026-11-27T00:00:00Z"}
                spec: {namespaces: {from: All}, destination: {name: x}}
                status: %s
                """.formatted(name, status), EtcdBackupPolicy.class);
    }

    /** Copies a resource into an empty one, for another schedule name. */
    static <S, T, R extends CustomResource<S, T>> R named(R one, R empty, String schedule) {
        ObjectMeta metadata = Serialization.unmarshal(
                Serialization.asJson(one.getMetadata())
                        .replace("uid-one", "uid-" + schedule)
                        .replace("\"one", "\"" + schedule),
                ObjectMeta.class);
        empty.setMetadata(metadata);
        empty.setSpec(one.getSpec());
        empty.setStatus(one.getStatus());
        return empty;
    }
}
