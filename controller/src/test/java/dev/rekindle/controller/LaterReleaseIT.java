package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.controller.kube.ApiClients;
import dev.rekindle.controller.kube.FutureResource;
import dev.rekindle.controller.restore.steps.InstalledApi;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A controller after a downgrade: definitions and objects have enum values that only a later release knows. */
@ApiServer
@Slow
class LaterReleaseIT {
    private static final String API = "rekindle.dev/v1alpha1";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final KubernetesApi api;
    private final EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
    private ApiFixture site;

    LaterReleaseIT(KubernetesApi api) {
        this.api = api;
    }

    @BeforeEach
    void install(TestNamespace namespace) {
        site = ApiFixture.of(api, namespace);
        InstalledCrds.apply(
                api.client(),
                yaml -> yaml.replaceAll("enum:\n( +)- ", "enum:\n$1- " + FutureResource.UNKNOWN_VALUE + "\n$1- "));
    }

    /** Other tests share the definitions, and read with clients that do not know these values. */
    @AfterEach
    void putBack() {
        Leftovers.remove(api.client());
        InstalledCrds.apply(api.client(), UnaryOperator.identity());
        site.close();
        etcd.close();
    }

    @Test
    void startsAndWorksBesideStatusesOfALaterRelease(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination = site.destination(bucket);
        site.backup("before", destination, etcd.clientUrl());
        report(
                "EtcdBackup",
                "before",
                FutureResource.of(EtcdBackup.class).json().get("status"));

        try (RunningController controller = RunningController.start(api, site.namespace(), 1)) {
            site.backup("next", destination, etcd.clientUrl());
            EtcdBackupStatus next = site.awaitEnd("next");
            report(
                    "EtcdBackup",
                    "next",
                    FutureResource.of(EtcdBackup.class).json().get("status"));
            site.backup("last", destination, etcd.clientUrl());
            EtcdBackupStatus last = site.awaitEnd("last");

            assertThat(next.phase()).as(next.message()).isEqualTo(BackupPhase.COMPLETED);
            assertThat(last.phase()).as(last.message()).isEqualTo(BackupPhase.COMPLETED);
            controller.awaitReady();
        }
        assertThat(status("EtcdBackup", "before", "phase")).isEqualTo(FutureResource.UNKNOWN_VALUE);
    }

    /** Dropping an unknown value must not drop a required field. */
    @Test
    void canWriteAStatusThatItHasRead() {
        site.backup("read", "nowhere", etcd.clientUrl());
        report("EtcdBackup", "read", FutureResource.of(EtcdBackup.class).json().get("status"));

        try (KubernetesClient client =
                ApiClients.of(api.server().config(new InstalledApi(api, site.namespace()).user()))) {
            EtcdBackup read = client.resources(EtcdBackup.class)
                    .inNamespace(site.namespace())
                    .withName("read")
                    .get();
            client.resource(read).updateStatus();
        }

        assertThat(status("EtcdBackup", "read", "copies").toString()).contains("phase=Completed");
    }

    /** A default would differ from what the user asked for. */
    @Test
    void refusesSpecsThatItDoesNotKnow(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        try (RunningController _ = RunningController.start(api, site.namespace(), 1)) {
            String destination =
                    site.destination(bucket, bucket.server().access(), "{from: All}", "compression: MadeUp");
            site.apply("""
                    apiVersion: %1$s
                    kind: EtcdBackupPolicy
                    metadata: {name: %2$s}
                    spec: {namespaces: {from: MadeUp}, destination: {name: %3$s}}
                    ---
                    apiVersion: %1$s
                    kind: EtcdRestore
                    metadata: {name: restore, namespace: %2$s}
                    spec:
                      source: {latest: {cluster: edge, destination: {name: %3$s}}}
                      target: {etcdCluster: {name: prod, mode: MadeUp}}
                      existingData: Archive
                    """.formatted(API, site.namespace(), destination));

            awaitMessage("EtcdBackupDestination", destination, "{spec.compression=MadeUp}");
            awaitMessage("EtcdBackupPolicy", site.namespace(), "{spec.namespaces.from=MadeUp}");
            awaitMessage("EtcdRestore", "restore", "{spec.target.etcdCluster.mode=MadeUp}");
            assertThat(status("EtcdRestore", "restore", "phase")).isEqualTo("Refused");
        }
    }

    @Test
    void leavesARestoreAloneThatALaterReleaseHasBegun() {
        begun("phase", Map.of("phase", FutureResource.UNKNOWN_VALUE));
        var role = Map.of("pod", "etcd-0", "role", FutureResource.UNKNOWN_VALUE);
        begun("role", Map.of("phase", "Restoring", "preflight", Map.of("clear", true, "roles", List.of(role))));

        try (RunningController _ = RunningController.start(api, site.namespace(), 1)) {
            awaitMessage("EtcdRestore", "phase", "it is left as it is");
            awaitMessage("EtcdRestore", "role", "it is left as it is");
        }

        assertThat(status("EtcdRestore", "phase", "phase")).isEqualTo(FutureResource.UNKNOWN_VALUE);
        assertThat(status("EtcdRestore", "role", "preflight").toString()).contains(FutureResource.UNKNOWN_VALUE);
    }

    /** A restore whose target is taken, with this in its status. */
    private void begun(String name, Map<String, Object> status) {
        site.apply("""
                apiVersion: %s
                kind: EtcdRestore
                metadata: {name: %s, namespace: %s}
                spec:
                  source: {object: {destination: {name: none}, key: backup.db}}
                  target: {statefulSet: {name: etcd}}
                """.formatted(API, name, site.namespace()));
        var begun = new HashMap<>(status);
        begun.put("token", "t1");
        report("EtcdRestore", name, begun);
    }

    /** Writes a status as the controller of a later release does. */
    private void report(String kind, String name, Object status) {
        var refusal = new AtomicReference<String>("");
        // The API server takes new values a moment after it has taken the definition.
        Await.pollSlowly(
                "the status of a later release to be taken",
                PATIENCE,
                () -> {
                    GenericKubernetesResource resource = found(kind, name);
                    resource.setAdditionalProperty("status", status);
                    try {
                        site.client().resource(resource).updateStatus();
                        return true;
                    } catch (KubernetesClientException e) {
                        refusal.set("; " + e.getMessage());
                        return false;
                    }
                },
                refusal::get);
    }

    private void awaitMessage(String kind, String name, String part) {
        Await.pollSlowly(
                kind + "/" + name + " to say " + part,
                PATIENCE,
                () -> String.valueOf(status(kind, name, "message")).contains(part),
                () -> "; it says " + status(kind, name, "message"));
    }

    private Object status(String kind, String name, String field) {
        return found(kind, name).get("status", field);
    }

    private GenericKubernetesResource found(String kind, String name) {
        var all = site.client().genericKubernetesResources(API, kind);
        return kind.equals("EtcdBackup") || kind.equals("EtcdRestore")
                ? all.inNamespace(site.namespace()).withName(name).get()
                : all.withName(name).get();
    }
}
