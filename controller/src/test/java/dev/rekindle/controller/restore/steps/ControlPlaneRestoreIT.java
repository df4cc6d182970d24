package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.controller.ApiFixture;
import dev.rekindle.controller.RunningController;
import dev.rekindle.controller.restore.machine.RestoreStateMachine;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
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
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores the API server's own etcd to a moment at which restores and backups were unfinished. Each tenant has a namespace. */
@Slow
class ControlPlaneRestoreIT {
    private static final Duration SOON = Duration.ofMinutes(4);
    private static final String CAUSE = "the control plane was restored";
    private static final long BUMP = 1_000_000_000;

    private final KubernetesApi api = KubernetesApi.startEmpty(ApiServer.Mutation.ENFORCED);
    private final EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
    private final Map<String, SingleMemberFixture> tenants = new LinkedHashMap<>();

    @AfterEach
    void stop() {
        api.close();
        etcd.close();
    }

    @Test
    void runsNoOldWorkAgain(@TempDir Path directory, @ObjectStore(StoreServer.MINIO) S3Bucket bucket)
            throws IOException {
        Path snapshot = directory.resolve("snapshot.db");
        try (ApiFixture site = ApiFixture.of(api, namespace("backups"))) {
            String store = site.destination(bucket);
            String key = leaveBackupsUnfinished(site, store);
            leaveRestoresUnfinished();
            Map<String, String> pods = podUids();
            api.saveEtcd(snapshot);

            api.restoreEtcd(snapshot, BUMP);
            // Another writer is faster than the controller.
            patch(tenant("locked").restore(), "{metadata: {labels: {synced: again}}}");
            try (var _ = RunningController.start(api, site.namespace(), 2)) {
                assertEnded(site, pods);

                // This time the controller survives, and has cached everything as ended.
                api.restoreEtcd(snapshot, 3 * BUMP);
                assertEnded(site, pods);
                assertThat(bucket.server().requests().get(bucket.name(), "production/" + key))
                        .isNotEmpty();

                site.backup("after", store, etcd.clientUrl());
                assertThat(site.awaitEnd("after").phase()).isEqualTo(BackupPhase.COMPLETED);
                assertControlPlaneIsRefused(site);
            }
        }
        SingleMemberFixture after = tenant("after");
        after.pinned();
        run(after, after::simulate, () -> after.status().phase() == RestorePhase.COMPLETED);
    }

    /** Returns the key of a backup that is being deleted. */
    private String leaveBackupsUnfinished(ApiFixture site, String store) {
        etcd.api().put("key", "value");
        String key;
        try (var _ = RunningController.start(api, site.namespace(), 2)) {
            site.backup("deleted", store, etcd.clientUrl(), "deletionPolicy: Delete");
            site.backup("job", store, etcd.clientUrl(), "execution: Job");
            key = Objects.requireNonNull(site.awaitEnd("deleted").object()).key();
            Await.pollSlowly("the Job", SOON, this::hasJob);
        }
        site.delete("deleted");
        site.backup("new", store, etcd.clientUrl());
        return key;
    }

    private void leaveRestoresUnfinished() {
        tenant("new").create(SingleMemberFixture.RESTORE, "30m", false);

        SingleMemberFixture locked = tenant("locked").runsOnNode();
        locked.pinned();
        run(locked, () -> {}, () -> !locked.node().trials().isEmpty());

        SingleMemberFixture injected = tenant("injected");
        api.client()
                .resource(new StatefulSetBuilder()
                        .withNewMetadata()
                        .withName("web")
                        .withNamespace("injected")
                        .endMetadata()
                        .withSpec(injected.set().getSpec())
                        .editSpec()
                        .editSelector()
                        .addToMatchLabels("app", "web")
                        .endSelector()
                        .editTemplate()
                        .editMetadata()
                        .addToLabels("app", "web")
                        .endMetadata()
                        .endTemplate()
                        .endSpec()
                        .build())
                .create();
        injected.pinnedWith("clients: [{kind: StatefulSet, name: web}]");
        run(injected, injected::ownerCreatesPod, () -> isInjected(injected));
        assertThat(clientReplicas()).isZero();

        SingleMemberFixture template = tenant("template");
        template.pinnedByTemplate();
        run(template, () -> {}, () -> isPatched(template));

        SingleMemberFixture proving = tenant("proving");
        proving.neverReady();
        proving.pinned();
        run(proving, proving::simulate, () -> proving.status().phase() == RestorePhase.PROVING);

        for (String name : List.of("rollback", "deleted")) {
            SingleMemberFixture one = tenant(name);
            one.pinned();
            run(one, one::simulateWithBadData, () -> one.status().phase() == RestorePhase.ROLLING_BACK);
        }
        patch(tenant("deleted").restore(), "{metadata: {finalizers: [" + MetadataKeys.RESTORE_FINALIZER + "]}}");
        api.client().resource(tenant("deleted").restore()).delete();

        SingleMemberFixture ended = tenant("ended");
        ended.pinned();
        run(
                ended,
                () -> {
                    ended.ownerCreatesPod();
                    ended.kubeletRuns(0, """
                    {"reason":"Restored","message":"restored","memberId":"1","clusterId":"%s","archived":"/data/.rekindle/archive-%s"}\
                    """.formatted(ended.clusterId(), SingleMemberFixture.TOKEN));
                },
                () -> ended.status().phase() == RestorePhase.COMPLETED);
        patch(ended.restore(), "{spec: {deleteArchives: true}}");
        patch(ended.restore(), "{spec: {undo: true}}");
    }

    private void assertEnded(ApiFixture site, Map<String, String> podsBefore) {
        for (String name : List.of("new", "locked", "injected", "template", "proving", "rollback")) {
            EtcdRestoreStatus status = awaitEnd(tenant(name), SingleMemberFixture.RESTORE);
            assertThat(status.message()).as(name).contains(CAUSE, "create another EtcdRestore");
            assertThat(status.phase()).as(name).isEqualTo(RestorePhase.FAILED);
        }
        Await.pollSlowly(
                "the deletion",
                SOON,
                () -> tenant("deleted").found(SingleMemberFixture.RESTORE).isEmpty());
        Await.pollSlowly("an answer", SOON, () -> tenant("ended").status().archiveDeletionTime() != null);
        EtcdRestoreStatus ended = tenant("ended").status();
        assertThat(ended.phase()).isEqualTo(RestorePhase.COMPLETED);
        assertThat(Objects.requireNonNull(ended.undo()).message()).contains("refused", CAUSE);
        assertThat(ended.archives().getFirst().message()).contains("not deleted", CAUSE);

        assertThat(tenants).allSatisfy((_, tenant) -> {
            assertThat(tenant.lock()).isEmpty();
            assertThat(tenant.ticket()).isEmpty();
            assertThat(tenant.node().trials()).allMatch(Pod::isMarkedForDeletion);
            assertThat(isPatched(tenant)).isFalse();
        });
        assertThat(api.client()
                        .resources(RestoreInjection.class)
                        .inAnyNamespace()
                        .list()
                        .getItems())
                .isEmpty();
        assertThat(clientReplicas()).isOne();
        var kept = new HashMap<>(podsBefore);
        kept.remove("injected");
        assertThat(podUids())
                .as("only the pod that was about to restore is deleted")
                .isEqualTo(kept);

        for (String name : List.of("new", "job")) {
            EtcdBackupStatus status = site.awaitEnd(name);
            assertThat(status.message()).contains(CAUSE);
            assertThat(status.phase()).isEqualTo(BackupPhase.FAILED);
            assertThat(status.attempts()).isEmpty();
        }
        site.awaitGone("deleted", SOON);
        Await.pollSlowly("the Job to be gone", SOON, () -> !hasJob());
    }

    /** Admission denies these objects, so the controller sees them only without the policies. */
    private void assertControlPlaneIsRefused(ApiFixture site) {
        tenant("new").installed().removePolicies();
        site.apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata: {name: m1, namespace: new}
                spec: {source: {controlPlane: {}}, destination: {name: node}}
                ---
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdRestore
                metadata: {name: into, namespace: new}
                spec: {source: {backup: {name: some}}, target: {controlPlane: {}}}
                ---
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdRestore
                metadata: {name: from, namespace: new}
                spec: {source: {backup: {name: m1}}, target: {statefulSet: {name: other}}}
                """);
        for (String name : List.of("into", "from")) {
            EtcdRestoreStatus status = awaitEnd(tenant("new"), name);
            assertThat(status.phase()).isEqualTo(RestorePhase.REFUSED);
            assertThat(status.message()).contains("rekindle node restore --latest");
        }
        assertThat(api.client()
                        .resources(EtcdBackup.class)
                        .inNamespace("new")
                        .withName("m1")
                        .require()
                        .getStatus())
                .isNull();
    }

    private static EtcdRestoreStatus awaitEnd(SingleMemberFixture tenant, String name) {
        Await.pollSlowly(
                name + " to end",
                SOON,
                () -> RestoreStatusStore.isTerminal(tenant.restore(name)),
                () -> Serialization.asYaml(tenant.restore(name)));
        return tenant.restore(name).getStatus();
    }

    private static void run(SingleMemberFixture tenant, Runnable cluster, BooleanSupplier isReached) {
        KubernetesClient client = tenant.installed().controller();
        try (var watches = new PodWatches(client, (_, _) -> {})) {
            RestoreStateMachine controller = tenant.controller(client, watches);
            Await.until(
                    "the phase of " + tenant.installed().namespace(),
                    SOON,
                    () -> {
                        cluster.run();
                        assertThat(controller.endIfRevived(tenant.restore())).isFalse();
                        try {
                            controller.advance(tenant.restore());
                        } catch (InterruptedException e) {
                            throw new AssertionError(e);
                        }
                        return isReached.getAsBoolean();
                    },
                    () -> "; last seen: " + tenant.status());
        }
    }

    private SingleMemberFixture tenant(String name) {
        return tenants.computeIfAbsent(
                name, _ -> new SingleMemberFixture(InstalledApi.complete(api, namespace(name)), etcd));
    }

    private TestNamespace namespace(String name) {
        api.client()
                .resource("apiVersion: v1\nkind: Namespace\nmetadata: {name: " + name + "}")
                .create();
        api.client()
                .resource("apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: default}")
                .inNamespace(name)
                .create();
        return new TestNamespace(name);
    }

    private void patch(EtcdRestore restore, String yaml) {
        api.client()
                .resource(restore)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        Serialization.asJson(Serialization.unmarshal("---\n" + yaml, Map.class)));
    }

    private Map<String, String> podUids() {
        var uids = new HashMap<String, String>();
        tenants.forEach((name, tenant) -> tenant.pod()
                .filter(pod -> !pod.isMarkedForDeletion())
                .ifPresent(pod -> uids.put(name, pod.getMetadata().getUid())));
        return uids;
    }

    private int clientReplicas() {
        return api.client()
                .apps()
                .statefulSets()
                .inNamespace("injected")
                .withName("web")
                .require()
                .getSpec()
                .getReplicas();
    }

    private boolean hasJob() {
        return !api.client()
                .batch()
                .v1()
                .jobs()
                .inAnyNamespace()
                .list()
                .getItems()
                .isEmpty();
    }

    private static boolean isInjected(SingleMemberFixture tenant) {
        return tenant.pod()
                .filter(pod -> InjectedPod.hasToken(pod, SingleMemberFixture.TOKEN))
                .isPresent();
    }

    private static boolean isPatched(SingleMemberFixture tenant) {
        return !tenant.set()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getInitContainers()
                .isEmpty();
    }
}
