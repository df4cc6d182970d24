package dev.rekindle.controller.restore.preflight;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.drill.DrillResult;
import dev.rekindle.api.drill.DrillRun;
import dev.rekindle.api.drill.EtcdRestoreDrill;
import dev.rekindle.api.drill.EtcdRestoreDrillStatus;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.common.ticket.TicketFile;
import dev.rekindle.controller.LocalizeRun;
import dev.rekindle.controller.backup.SuspectBackups;
import dev.rekindle.controller.drill.CheckProcess;
import dev.rekindle.controller.drill.DrillPod;
import dev.rekindle.controller.drill.DrillReconciler;
import dev.rekindle.controller.kube.InformerCaches.InformerCache;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.restore.steps.InstalledApi;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.PreparedSnapshot;
import dev.rekindle.testing.Sample;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.SnapshotShape;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Drills with a new controller for every pass. The test is the kubelet, and runs the pod's three real programs. */
@ApiServer
class DrillRunsIT {
    private static final String PRIORITY_CLASS =
            "apiVersion: scheduling.k8s.io/v1\nkind: PriorityClass\nmetadata: {name: rekindle-drill}\nvalue: -5\npreemptionPolicy: Never";

    @TempDir
    Path work;

    private PreflightFixture fixture;
    private S3Bucket bucket;
    private KubernetesClient admin;
    private Duration ahead = Duration.ZERO;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        fixture = PreflightFixture.of(api, namespace, bucket);
        admin = fixture.admin();
        this.bucket = bucket;
        admin.resource(PRIORITY_CLASS).serverSideApply();
        fixture.create("""
        apiVersion: v1
        kind: Pod
        metadata:
          name: etcd-0
          ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd, uid: set, controller: true}]
        spec:
          nodeName: one
          containers: [{name: metrics, image: etcd-exporter}, {name: db, image: bitnami/etcd, resources: {limits: {memory: 1Gi}}}]
        """);
    }

    @AfterEach
    void close() {
        for (EtcdRestoreDrill drill : drills()) {
            // A stopped reconciler's last write may still arrive, and a drill left active would block all later tests.
            fixture.controller()
                    .resource(drill)
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"finalizers\": null}}");
            admin.resource(drill).delete();
        }
        admin.resource(PRIORITY_CLASS).delete();
        fixture.close();
    }

    @Test
    void waitsForBackupThenRestoresItWithoutLogin() throws Exception {
        EtcdRestoreDrill drill = drill("n".repeat(48), latest(), "storageClassName: fast");
        awaitReason(drill, "WaitingForBackup");
        store(SnapshotShape.AUTH, EtcdVersion.V3_6);
        admin.resource(awaitPod(drill)).delete();
        Pod pod = awaitPod(drill);
        Secret first = ticket(pod);
        admin.resource(first)
                .edit(secret -> secret.edit()
                        .editMetadata()
                        .withAnnotations(Map.<String, String>of())
                        .endMetadata()
                        .build());
        until(() -> !ticket(pod).getMetadata().getAnnotations().isEmpty());
        assertThat(ticket(pod).getData())
                .containsEntry("login-hash", first.getData().get("login-hash"));

        DrillRun run = run(drill, EtcdVersion.V3_6);

        assertThat(run.steps()).as(run.toString()).hasSize(7).allMatch(step -> step.result() == DrillResult.PASSED);
        assertThat(run.image()).isEqualTo("bitnami/etcd");
        assertThat(run.recoveryMilliseconds()).isPositive();
        assertThat(run.report()).startsWith(fixture.namespace() + "/etcd/drill_reports/");
        assertThat(status(drill))
                .extracting("passed", "cluster", "nextScheduleTime")
                .containsExactly(1L, "etcd", null);
    }

    @Core
    @Test
    void marksOnlyDamagedBackupAndPassesOverIt() throws Exception {
        PreparedSnapshot snapshot = SnapshotShape.ONE_KEY.of(EtcdVersion.V3_6);
        var older = fixture.storeSnapshot("etcd", "a", snapshot, UnaryOperator.identity());
        var newer = fixture.storeSnapshot("etcd", "b", snapshot, UnaryOperator.identity());
        fixture.backup("a", "etcd", older, PreflightFixture.BACKUP_TIME);
        EtcdBackup backup = fixture.backup("b", "etcd", newer, PreflightFixture.BACKUP_TIME.plusSeconds(60));

        EtcdRestoreDrill crashed = drill("crashed", latest(), "");
        Pod pod = awaitPod(crashed);
        pod.getStatus().setInitContainerStatuses(ended("restore-localize", "corrupt"));
        pod.getStatus()
                .getInitContainerStatuses()
                .getFirst()
                .getState()
                .getTerminated()
                .setExitCode(3);
        pod.getStatus().setPhase("Failed");
        admin.resource(pod).updateStatus();
        until(() -> status(crashed).lastRun() != null);
        assertThat(SuspectBackups.isSuspect(admin.resource(backup).get())).isFalse();

        byte[] bytes = Files.readAllBytes(snapshot.file());
        bytes[bytes.length / 2] ^= 1;
        bucket.server().requests().put(bucket.name(), newer.key(), bytes);
        EtcdRestoreDrill drill = drill("damaged", latest(), "");
        until(() -> status(drill).lastRun() != null);

        assertThat(requireNonNull(status(drill).lastRun()).message()).endsWith("differ from its manifest");
        assertThat(admin.resource(backup).get().getStatus().message()).startsWith("suspect: ");
        for (String source : List.of(latest(), "latest: {cluster: etcd}")) {
            var chosen = fixture.sources()
                    .choose(
                            Serialization.unmarshal(
                                    "metadata: {name: back, namespace: %s}\nspec: {source: {%s}, target: {statefulSet: {name: etcd}}}"
                                            .formatted(fixture.namespace(), source),
                                    EtcdRestore.class),
                            Optional.empty());
            assertThat(chosen.object().key()).isEqualTo(older.key());
            assertThat(chosen.warnings()).anyMatch(warning -> warning.startsWith("passed over "));
        }
    }

    static Stream<PreparedSnapshot> snapshots() {
        return Sample.oneIn(8)
                .of(Stream.of(EtcdVersion.values())
                        .flatMap(version -> Stream.of(
                                        SnapshotShape.AUTH,
                                        SnapshotShape.ALARM,
                                        SnapshotShape.UNFINISHED_COMPACTION,
                                        SnapshotShape.RESTORED)
                                .map(shape -> shape.of(version)))
                        .toList())
                .stream();
    }

    @Slow
    @ParameterizedTest
    @MethodSource("snapshots")
    void passesWithEveryEtcd(PreparedSnapshot snapshot) throws Exception {
        store(snapshot.shape(), snapshot.version());
        DrillRun run = run(drill("once", latest(), ""), snapshot.version());
        assertThat(run.steps()).as(run.toString()).allMatch(step -> step.result() == DrillResult.PASSED);
    }

    @Core
    @Test
    void checksPointInTimeAndDeletesBuiltSnapshot() throws Exception {
        var replays = new ReplayFixture(fixture, work);
        EtcdRestoreDrill drill = drill(
                "end",
                latest().replace("latest", "pointInTime"),
                "checks: [{key: k5, matches: '^$'}, {prefix: k, minKeys: 3}, {key: k6}, {key: k5, matches: x}, {key: k5, matches: '('}, {prefix: z}]");
        awaitReason(drill, "WaitingForBackup");
        replays.record();
        EtcdBackup damaged = fixture.backup("damaged", "etcd", replays.damagedBase(), PreflightFixture.BACKUP_TIME);
        until(() -> !replays.jobs().isEmpty());
        replays.run(replays.jobs().getFirst());
        assertThat(replays.builtKeys()).isNotEmpty();

        DrillRun run = run(drill, EtcdVersion.V3_6);

        assertThat(run).extracting("reason", "revision").containsExactly("CheckFailed", 5L);
        assertThat(run.message()).startsWith("the key k6 does not exist; ");
        assertThat(run.steps())
                .hasSize(14)
                .filteredOn(step -> step.result() != DrillResult.PASSED)
                .hasSize(4);
        assertThat(run.steps().get(1).message()).contains("is damaged, so the snapshot was built from " + run.backup());
        assertThat(SuspectBackups.isSuspect(admin.resource(damaged).get())).isTrue();
        assertThat(replays.jobs()).isEmpty();
        assertThat(replays.builtKeys()).isEmpty();
    }

    @Test
    void runsOneAtATimeAndCleansUpAfterDeletionAndTimeout() {
        store(SnapshotShape.ONE_KEY, EtcdVersion.V3_6);
        EtcdRestoreDrill first = drill("first", latest(), "");
        Pod pod = awaitPod(first);
        EtcdRestoreDrill second = drill("second", latest(), "timeout: 1h");
        awaitReason(second, "Queued");
        reconciler().reconcile(List.of(admin.resource(second).get()));
        assertThat(status(second).active()).as("with a stale cache").isNull();

        admin.resource(first).delete();
        until(() -> admin.resource(first).get() == null);
        assertGone(pod);

        Pod next = awaitPod(second);
        admin.resource(next)
                .editStatus(live -> live.edit()
                        .editStatus()
                        .addNewInitContainerStatus()
                        .withName("restore-localize")
                        .endInitContainerStatus()
                        .endStatus()
                        .build());
        ahead = Duration.ofHours(2);
        awaitReason(second, "DeadlineExceeded");
        assertGone(next);
    }

    @Test
    void saysWhatIsMissingAndHoldsUpNoOther() {
        store(SnapshotShape.ONE_KEY, EtcdVersion.V3_6);
        admin.resource(PRIORITY_CLASS).delete();
        fixture.label("off");
        EtcdRestoreDrill lost = drill("lost", latest(), "imageOfPod: none");
        awaitReason(lost, "NamespaceNotEnabled");
        fixture.label("enabled");
        awaitReason(lost, "EtcdNotFound");
        try (DrillReconciler running = reconciler()) {
            running.start();
            EtcdRestoreDrill drill = drill("once", latest(), "");
            Await.pollSlowly(
                    "the advice",
                    ReplayFixture.TIMEOUT,
                    () -> String.valueOf(status(drill)).contains("install --drills"),
                    this::details);
            admin.resource(PRIORITY_CLASS).create();
            Await.pollSlowly(
                    "the pod", ReplayFixture.TIMEOUT, () -> !pods(drill).isEmpty(), this::details);
        }
    }

    private DrillRun run(EtcdRestoreDrill drill, EtcdVersion version) throws Exception {
        Pod pod = awaitPod(drill);
        var files = new HashMap<String, String>();
        ticket(pod)
                .getData()
                .forEach((name, data) ->
                        files.put(name, new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8)));
        try (var plan = ClusterPlan.loopback(1)) {
            var localize = new LocalizeRun(work, plan);
            localize.run(files).orFail();
            pod.getStatus().setInitContainerStatuses(ended("restore-localize", localize.terminationMessage()));
            // As in the pod, the checks start before etcd listens.
            var report = new FutureTask<>(() -> new CheckProcess(
                            requireNonNull(files.get(TicketFile.DRILL)),
                            localize.member().clientUrl())
                    .run());
            Thread.startVirtualThread(report);
            try (var _ = EtcdProcess.of(version)
                    .plan(localize.member())
                    .cluster(plan)
                    .dataDir(localize.dataDir())
                    .start()) {
                pod.getStatus().setContainerStatuses(ended("check", report.get()));
            } finally {
                report.cancel(true);
            }
        }
        admin.resource(pod).updateStatus();
        until(() -> admin.resource(drill).get().getFinalizers().isEmpty());
        assertGone(pod);
        return requireNonNull(status(drill).lastRun());
    }

    private static List<ContainerStatus> ended(String name, String message) {
        return List.of(new ContainerStatusBuilder()
                .withName(name)
                .withNewState()
                .withNewTerminated()
                .withExitCode(0)
                .withMessage(message)
                .endTerminated()
                .endState()
                .build());
    }

    private void assertGone(Pod pod) {
        assertThat(admin.resource(pod).get()).isNull();
        assertThat(ticket(pod)).isNull();
    }

    private Secret ticket(Pod pod) {
        return admin.secrets()
                .inNamespace(fixture.namespace())
                .withName(pod.getMetadata().getName() + "-ticket")
                .get();
    }

    private Pod awaitPod(EtcdRestoreDrill drill) {
        until(() -> !pods(drill).isEmpty());
        return pods(drill).getFirst();
    }

    private List<Pod> pods(EtcdRestoreDrill drill) {
        return admin.pods()
                .inNamespace(fixture.namespace())
                .withLabel(DrillPod.DRILL_LABEL, drill.getMetadata().getName())
                .list()
                .getItems();
    }

    private void awaitReason(EtcdRestoreDrill drill, String reason) {
        until(() -> status(drill).conditions().getFirst().reason().equals(reason));
    }

    private void until(BooleanSupplier done) {
        Await.pollSlowly(
                "the drills to proceed",
                ReplayFixture.TIMEOUT,
                () -> {
                    reconciler().reconcile(drills());
                    return done.getAsBoolean();
                },
                this::details);
    }

    private String details() {
        return drills().stream().map(EtcdRestoreDrill::getStatus).toList().toString();
    }

    private DrillReconciler reconciler() {
        Install own = fixture.installation();
        Optional<String> image =
                InstalledApi.IMAGES.map(images -> images.nonRoot().replace("localize", "controller"));
        var install = new Install(
                own.namespace(),
                own.directories(),
                Install.Pods.ofCluster(image, Map.of()),
                own.loopback(),
                own.denied());
        return new DrillReconciler(
                fixture.controller(),
                install,
                InstalledApi.IMAGES,
                fixture.destinations(),
                new InformerCache<>(),
                InstantSource.offset(InstantSource.system(), ahead));
    }

    private List<EtcdRestoreDrill> drills() {
        return admin.resources(EtcdRestoreDrill.class)
                .inNamespace(fixture.namespace())
                .list()
                .getItems();
    }

    private EtcdRestoreDrillStatus status(EtcdRestoreDrill drill) {
        return admin.resource(drill).get().getStatus();
    }

    private void store(SnapshotShape shape, EtcdVersion version) {
        fixture.storeSnapshot("etcd", "nightly", shape.of(version), UnaryOperator.identity());
    }

    private String latest() {
        return "latest: {cluster: etcd, destination: {name: " + fixture.namespace() + "}}";
    }

    private EtcdRestoreDrill drill(String name, String source, String more) {
        return admin.resource(Serialization.unmarshal(
                        "metadata: {name: %s}\nspec: {source: {%s}, %s}".formatted(name, source, more),
                        EtcdRestoreDrill.class))
                .inNamespace(fixture.namespace())
                .create();
    }
}
