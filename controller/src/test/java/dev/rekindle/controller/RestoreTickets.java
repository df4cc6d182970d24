package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.ExpectedKeyspace;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Runs restores up to their ticket, for a StatefulSet without pods. The real init container program then uses the
 * ticket.
 */
record RestoreTickets(ApiFixture site, Supplier<String> output) {
    private static final Duration SOON = Duration.ofMinutes(3);

    /** The same, with the set in place; {@code output} of the controller is shown when something does not come. */
    static RestoreTickets of(ApiFixture site, Supplier<String> output) {
        site.apply("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: edge, namespace: %s}
                spec:
                  replicas: 1
                  serviceName: edge
                  selector: {matchLabels: {app: edge}}
                  template:
                    metadata: {labels: {app: edge}}
                    spec:
                      containers:
                      - name: etcd
                        image: gcr.io/etcd-development/etcd:v3.6.16
                        command: [/usr/local/bin/etcd, --name=edge-0, --data-dir=/var/lib/etcd/data]
                        volumeMounts: [{name: data, mountPath: /var/lib/etcd}]
                  volumeClaimTemplates:
                  - metadata: {name: data}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """.formatted(site.namespace()));
        return new RestoreTickets(site, output);
    }

    /** A backup called {@code nightly} of an etcd. */
    StoredObjectReport backup(String destination, EtcdProcess etcd) {
        site.backup("nightly", destination, etcd.clientUrl());
        EtcdBackupStatus status = site.awaitEnd("nightly");
        assertThat(status.phase()).as(status.message()).isEqualTo(BackupPhase.COMPLETED);
        return Objects.requireNonNull(status.object());
    }

    /** A source: this very object. */
    static String from(String destination, StoredObjectReport stored) {
        return "{object: {destination: {name: %s}, key: %s}}".formatted(destination, stored.key());
    }

    /** Creates a restore. */
    void restore(String name, String source) {
        site.apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdRestore
                metadata: {name: %s, namespace: %s}
                spec:
                  source: %s
                  target: {statefulSet: {name: edge}}
                """.formatted(name, site.namespace(), source));
    }

    /** Waits until a restore reaches the phase. */
    EtcdRestoreStatus await(String name, RestorePhase phase) {
        Await.pollSlowly(
                name + " to be " + phase,
                SOON,
                () -> status(name).filter(one -> one.phase() == phase).isPresent(),
                () -> "; at last " + status(name) + output.get());
        return status(name).orElseThrow();
    }

    private Optional<EtcdRestoreStatus> status(String name) {
        return Optional.ofNullable(site.client()
                        .resources(EtcdRestore.class)
                        .inNamespace(site.namespace())
                        .withName(name)
                        .get())
                .map(EtcdRestore::getStatus);
    }

    /** Waits for the ticket of a restore. */
    Map<String, String> ticket(String name) {
        Await.pollSlowly(
                "the ticket of " + name,
                SOON,
                () -> secret(name).isPresent(),
                () -> "; at last " + status(name) + output.get());
        var values = new TreeMap<String, String>();
        secret(name)
                .orElseThrow()
                .getData()
                .forEach((key, value) ->
                        values.put(key, new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8)));
        return values;
    }

    private Optional<Secret> secret(String name) {
        return Optional.ofNullable(site.client()
                .secrets()
                .inNamespace(site.namespace())
                .withName(name + "-ticket")
                .get());
    }

    /** Deletes a restore, and waits until its ticket is gone. */
    void cancel(String name) {
        site.client()
                .resources(EtcdRestore.class)
                .inNamespace(site.namespace())
                .withName(name)
                .delete();
        Await.pollSlowly(
                "the ticket of " + name + " to be gone",
                SOON,
                () -> secret(name).isEmpty(),
                output);
    }

    /** Deletes all restores, and waits until they are gone. */
    void cancelAll() {
        site.client().resources(EtcdRestore.class).inNamespace(site.namespace()).delete();
        Await.pollSlowly(
                "the restores to be gone",
                SOON,
                () -> site.client()
                        .resources(EtcdRestore.class)
                        .inNamespace(site.namespace())
                        .list()
                        .getItems()
                        .isEmpty(),
                output);
    }

    /** Restores from the ticket, boots etcd, and checks its keys and bumped revision. */
    static void boots(Path directory, Map<String, String> ticket, ExpectedKeyspace expected) throws IOException {
        try (var plan = ClusterPlan.loopback(1)) {
            var localize = new LocalizeRun(directory, plan);
            localize.run(ticket).orFail();
            try (var etcd = EtcdProcess.of(EtcdVersion.V3_6)
                    .plan(localize.member())
                    .cluster(plan)
                    .dataDir(localize.dataDir())
                    .start()) {
                expected.assertSameKeys(etcd.api());
                long bump = Long.parseLong(ticket.get("bump-revision"));
                assertThat(bump).isPositive();
                assertThat(etcd.api().revision()).isEqualTo(expected.revision() + bump);
            }
        }
    }
}
