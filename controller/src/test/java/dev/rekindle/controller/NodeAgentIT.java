package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Condition;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.NodeReport;
import dev.rekindle.api.destination.ControlPlaneCopies;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.api.schedule.NodeStanding;
import dev.rekindle.backup.BackupListener;
import dev.rekindle.backup.BackupOptions;
import dev.rekindle.backup.BackupPipeline;
import dev.rekindle.backup.BackupRequest;
import dev.rekindle.backup.ControlPlaneSource;
import dev.rekindle.backup.keep.AgentFiles;
import dev.rekindle.backup.keep.KeepPlan;
import dev.rekindle.backup.keep.KeepReport;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.controller.kube.ApiClients;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.node.AgentSettings;
import dev.rekindle.controller.node.NodeAgent;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdKv;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.objectstore.net.AddressPolicy;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.StoredHistory;
import dev.rekindle.repository.encoding.DataKey;
import dev.rekindle.repository.encoding.Decoding;
import dev.rekindle.repository.encoding.KeyCheck;
import dev.rekindle.repository.encoding.PrivateKeys;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.log.SegmentId;
import dev.rekindle.repository.manifest.ControlPlane;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.repository.manifest.SigningKeys;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.S3Requests;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a node's agent with its real rights and policies. The test takes the backups in place of {@code keep}. */
@ApiServer
class NodeAgentIT {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String NODES = ControlPlaneNames.NAMESPACE;
    private static final String LABEL = "test.rekindle.dev/agent";
    private static final byte[] FILES = "the key of the CA".getBytes(StandardCharsets.UTF_8);

    private final AtomicInteger hoursAhead = new AtomicInteger();
    private Installation site;
    private EtcdProcess etcd;
    private KubernetesClient client;
    private NodeAgent agent;
    private AgentFiles files;

    @BeforeEach
    void start(KubernetesApi api, TestNamespace namespace, @TempDir Path directory, @TempDir Path work)
            throws IOException {
        site = Installation.of(api, namespace);
        site.kubectl(
                "apply",
                "--server-side",
                "-f",
                "../config/control-plane/namespace.yaml",
                "-f",
                "../config/control-plane/rbac.yaml",
                "-f",
                "../config/control-plane/schedule.yaml");
        for (String node : List.of("m1", "m2")) {
            site.apply("apiVersion: v1\nkind: Node\nmetadata: {name: " + node + ", labels: {" + LABEL + ": '', zone: "
                    + node + "}}");
        }
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        etcd.api().put("name", "rekindle");
        files = new AgentFiles(directory);
        client = ApiClients.of(api.server().config(api.serviceAccount(NODES, "rekindle-node")));
        agent = NodeAgent.start(
                client,
                new Install(
                        Installation.SYSTEM,
                        new Install.Directories(work, work.resolve("none")),
                        Install.Pods.ofCluster(Optional.empty(), Map.of()),
                        AddressPolicy.Loopback.ALLOWED,
                        List.of()),
                new AgentSettings(
                        "m1", LABEL, directory, () -> Instant.now().plus(Duration.ofHours(hoursAhead.get()))));
    }

    @AfterEach
    void stop() {
        agent.close();
        client.close();
        etcd.close();
        site.admin().nodes().withLabel(LABEL).delete();
        site.close();
    }

    @Test
    void listsTheDiskAndDeletesFilesOnlyOnRequest() throws IOException {
        backUp("backup", "2026-01-01T01:00:00Z", Optional.empty());
        String name = "m1-backup-20260101t010000z";
        EtcdBackup listed = await(name, BackupPhase.COMPLETED);
        assertThat(Objects.requireNonNull(listed.getStatus().node()).files())
                .containsExactly(
                        new NodeReport.NodeFile(
                                "/var/lib/rekindle/backup-20260101T010000Z.db",
                                Files.size(file("backup-20260101T010000Z.db"))),
                        new NodeReport.NodeFile(
                                "/var/lib/rekindle/backup-20260101T010000Z.files.tar.gz", FILES.length));
        assertThat(listed.getStatus().verification()).hasSize(6);
        awaitSchedule("1 of 2 nodes");
        assertThat(schedule().nodes().getFirst().gaps()).containsExactly("a key is missing");
        assertThat(schedule().lastScheduleTime()).isEqualTo("2026-01-01T01:00:00Z");

        backup(name).delete();
        assertThat(await(name, BackupPhase.COMPLETED).getMetadata().getUid())
                .isNotEqualTo(listed.getMetadata().getUid());

        backup(name).patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"deletionPolicy\": \"Delete\"}}");
        Await.until(
                "the finalizer", SOON, () -> !backup(name).get().getFinalizers().isEmpty());
        backup(name).delete();
        awaitSchedule("0 of 2 nodes");
        assertThat(backup(name).get()).isNull();
        assertThat(files.directory()).isDirectoryNotContaining("glob:**/backup-*");
    }

    @Core
    @Test
    void passesRequestsOnAndReportsFailures() throws IOException {
        request("now", "{}");
        request("elsewhere", "{nodeName: m2}");
        request("nowhere", "{nodeName: m9}");
        assertThat(await("nowhere", BackupPhase.FAILED).getStatus().message()).endsWith("m1, m2");
        String uid = await("now", BackupPhase.RUNNING).getMetadata().getUid();
        Await.until("the active backups", SOON, () -> schedule().active().equals(List.of("elsewhere", "now")));
        Await.until(
                "the plan",
                SOON,
                () -> plan().requests().stream()
                        .map(KeepPlan.Request::uid)
                        .toList()
                        .equals(List.of(uid)));

        backUp("now", "2026-01-01T01:00:00Z", Optional.of(uid));
        assertThat(Objects.requireNonNull(
                                await("now", BackupPhase.COMPLETED).getStatus().node())
                        .name())
                .isEqualTo("m1");

        patchSchedule("{failedHistoryLimit: 1}");
        files.write(KeepReport.NONE
                .withMissedRuns(2)
                .withFailedRuns(Stream.of("2026-01-01T03:00:00Z", "2026-01-01T02:00:00Z")
                        .map(Instant::parse)
                        .map(time -> new KeepReport.FailedRun(time, time, "NoRoom", "no room"))
                        .toList()));
        awaitSchedule("m1: no room");
        assertThat(schedule().missedRuns()).isEqualTo(2);
        assertThat(schedule().lastMissed()).asString().contains("m1 has missed 2 runs");
        assertThat(await("m1-failed-20260101t030000z", BackupPhase.FAILED)
                        .getStatus()
                        .conditions())
                .extracting(Condition::reason)
                .containsOnly("StoreFull");
        assertThat(site.admin()
                        .resources(EtcdBackup.class)
                        .inNamespace(NODES)
                        .list()
                        .getItems())
                .hasSize(4);
        assertThat(backup("elsewhere").get().getStatus()).isNull();
    }

    @Slow
    @Test
    void followsNoChangeWhileItsPolicyIsMissing() {
        patchSchedule("{schedule: '0 3 * * *'}");

        try (var log = LogCapture.begin();
                var _ = MissingBinding.of(site.admin(), "control-plane-access")) {
            site.kubectl("-n", NODES, "patch", "ebs", "control-plane", "--type=merge", "-p", "spec: {suspend: true}");
            Await.until(
                    "the agent to see it",
                    SOON,
                    () -> log.text().contains("control-plane-access has no binding")
                            || plan().schedule().orElseThrow().suspended());

            assertThat(plan().schedule().orElseThrow().suspended()).isFalse();
        }
    }

    @Test
    void followsTheScheduleAndKeepsTheLastValidOne() {
        patchSchedule(
                "{schedule: '0 3 * * *', timeZone: Asia/Tokyo, retention: {keepLast: 99, maxTotalSize: 1Gi}, template: {source: {controlPlane: {nodeCount: 1}}}}");
        KeepPlan.Schedule planned = plan().schedule().orElseThrow();
        assertThat(planned)
                .extracting(
                        "cron",
                        "zone",
                        "suspended",
                        "retention.keep.last",
                        "retention.limits.maxTotalSize",
                        "retention.makesRoom")
                .containsExactly("0 3 * * *", ZoneId.of("Asia/Tokyo"), false, 99, OptionalLong.of(1 << 30), true);
        assertThat(schedule().nodes()).extracting(NodeStanding::name).containsExactly("m1");

        patchSchedule("{timeZone: Mars/Base}");
        assertThat(schedule().message()).contains("Mars/Base");
        assertThat(plan().schedule()).contains(planned);

        patchSchedule("{timeZone: UTC, template: {source: {controlPlane: {nodeSelector: {zone: m2}}}}}");
        assertThat(plan().schedule().orElseThrow().suspended()).isTrue();
        assertThat(schedule().nodes()).extracting(NodeStanding::name).containsExactly("m2");
    }

    @Test
    void copiesEncryptedAndKeepsTheCopyOfALostFile(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) throws IOException {
        PrivateKeys key = PrivateKeys.generate();
        String destination = destination(bucket, key);
        S3Requests s3 = bucket.server().requests();
        String copy = "production/control_plane/m1/backup-20260101T010000Z";
        s3.put(bucket.name(), copy + ".db.enc", "left by a killed agent".getBytes(StandardCharsets.UTF_8));
        backUp("backup", "2026-01-01T01:00:00Z", Optional.empty());

        patchSchedule("{copyRetention: {keepLast: 2, minAge: 0s}, template: {copies: [" + destination + "]}}");
        awaitCopy("m1-backup-20260101t010000z", BackupPhase.COMPLETED);

        Manifest manifest = ManifestJson.read(s3.get(bucket.name(), copy + ".manifest.json"), "copy");
        assertThat(decrypt(s3.get(bucket.name(), copy + ".db.enc"), manifest, key))
                .isEqualTo(Files.readAllBytes(file("backup-20260101T010000Z.db")));
        assertThat(decrypt(
                        s3.get(bucket.name(), copy + ".files.tar.gz.enc"),
                        manifest.ofFiles().orElseThrow(),
                        key))
                .isEqualTo(FILES);

        Files.delete(file("backup-20260101T010000Z.db"));
        backUp("backup", "2026-01-01T02:00:00Z", Optional.empty());
        awaitCopy("m1-backup-20260101t020000z", BackupPhase.COMPLETED);
        assertThat(backup("m1-backup-20260101t010000z").get()).isNull();

        patchSchedule("{template: {copies: []}}");
        backUp("backup", "2026-01-01T03:00:00Z", Optional.empty());
        byte[] damaged = Files.readAllBytes(file("backup-20260101T030000Z.db"));
        damaged[damaged.length / 2] ^= 1;
        Files.write(file("backup-20260101T030000Z.db"), damaged);
        patchSchedule("{template: {copies: [" + destination + "]}}");
        awaitCopy("m1-backup-20260101t030000z", BackupPhase.FAILED);
        assertThat(s3.keys(bucket.name()))
                .filteredOn(name -> name.contains("/backup-"))
                .hasSize(8)
                .contains(copy + ".db.enc");

        // Retention needs two passes with time between them. Each follows a copy.
        for (int hour = 4; hour <= 7; hour++) {
            hoursAhead.incrementAndGet();
            backUp("backup", "2026-01-01T0" + hour + ":00:00Z", Optional.empty());
            awaitCopy("m1-backup-20260101t0" + hour + "0000z", BackupPhase.COMPLETED);
        }
        Await.pollSlowly(
                "the bucket's retention",
                SOON,
                () -> s3.keys(bucket.name()).stream().noneMatch(name -> name.contains("T020000Z")));
        assertThat(s3.keys(bucket.name()))
                .filteredOn(name -> name.matches(".*T0[67]0000Z.*"))
                .hasSize(8);
        assertThat(file("backup-20260101T020000Z.db")).exists();
    }

    @Core
    @Test
    void reportsAndCopiesRecordedChanges(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) throws IOException {
        patchSchedule("{continuous: {window: 3h}, template: {copies: [" + destination(bucket, PrivateKeys.generate())
                + "]}}");
        assertThat(plan().continuousWindow()).contains(Duration.ofHours(3));
        S3Requests s3 = bucket.server().requests();
        try (var keep = new RecordingNode(files, etcd)) {
            keep.write("before");
            keep.awaitCopies(bucket);
            backUp("backup", Instant.now().toString(), Optional.empty());
            long revision = keep.write("a secret");
            keep.report();
            assertThat(keep.awaitCopies(bucket)).noneMatch(segment -> segment.contains("a secret"));
            Await.pollSlowly(
                    "the pin",
                    SOON,
                    () -> s3.keys(bucket.name()).stream().anyMatch(name -> name.matches(".*/change_log/.*backup-.*")));
            Await.until("the report", SOON, () -> schedule().continuous() != null);
            assertThat(schedule()).extracting("continuous.lastRevision").isEqualTo(revision);
            assertThat(schedule().conditions().getLast().message()).isEqualTo("1 of 2 nodes record changes");
            assertThat(schedule()).extracting("continuous.activity").isNotEqualTo(List.of());
            assertThat(schedule().nodes().getFirst())
                    .extracting("continuous.activity")
                    .isEqualTo(List.of());
        }
        patchSchedule("{continuous: null}");
        assertThat(plan().continuousWindow()).isEmpty();
        assertThat(plan().logWindow()).contains(Duration.ofHours(3));
        assertThat(schedule().conditions()).hasSize(3);
    }

    @Test
    void copiesHistoryAndReportsADamagedSegment(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) throws IOException {
        try (var disk = FileStore.open(files.directory())) {
            StoredHistory.publish(disk, ObjectPrefix.ROOT, HistoryRecord.undone(Instant.now(), "aa"), Optional.empty());
        }
        Path segment = file(
                "change_log/" + SegmentId.first(Instant.now(), Optional.empty()).path());
        Files.createDirectories(segment.getParent());
        Files.writeString(segment, "damaged");
        patchSchedule("{continuous: {window: 3h}, template: {copies: [" + destination(bucket, PrivateKeys.generate())
                + "]}}");

        Await.pollSlowly(
                "the record",
                SOON,
                () -> bucket.server().requests().keys(bucket.name()).stream().anyMatch(key -> key.endsWith(".record")));
        Await.until("the damage", SOON, () -> schedule().nodes().toString().contains("SnapshotCorrupt"));
        Files.delete(segment);
        Await.until("its end", SOON, () -> !schedule().nodes().toString().contains("SnapshotCorrupt"));
    }

    private String destination(S3Bucket bucket, PrivateKeys key) throws IOException {
        SigningKeys signing = SigningKeys.generate();
        site.apply("apiVersion: v1\nkind: Secret\nmetadata: {name: signing, namespace: " + NODES + "}\nstringData: "
                + Serialization.asJson(Map.of("privateKey", signing.privatePem())));
        return site.store(
                bucket,
                "controlPlane: "
                        + Serialization.asJson(new ControlPlaneCopies(
                                List.of(
                                        key.publicKey().json(),
                                        PrivateKeys.generate().publicKey().json()),
                                "signing",
                                List.of(signing.publicPem()))));
    }

    private static byte[] decrypt(byte[] stored, Manifest manifest, PrivateKeys key) throws IOException {
        Optional<DataKey> dataKey = KeyCheck.dataKey(manifest, List.of(key));
        assertThat(dataKey).isPresent();
        try (InputStream in = Channels.newInputStream(
                Decoding.open(Channels.newChannel(new ByteArrayInputStream(stored)), manifest, dataKey))) {
            return in.readAllBytes();
        }
    }

    private void backUp(String name, String started, Optional<String> uid) throws IOException {
        Instant time = Instant.parse(started);
        try (FileStore store = FileStore.open(files.directory())) {
            var _ = new BackupPipeline(store, BackupListener.SILENT, () -> time)
                    .run(new BackupRequest(
                            List.of(Endpoint.parse(etcd.clientUrl(), Endpoint.Scheme.HTTP)),
                            ConnectionOptions.DEFAULTS,
                            BackupKeys.named(ObjectPrefix.ROOT, name, time),
                            BackupOptions.DEFAULTS.withControlPlane(Optional.of(new FixedFiles(true))),
                            new Manifest.Subject(
                                    Optional.empty(), Optional.empty(), uid, Optional.empty(), Optional.empty()),
                            new Manifest.Tool("rekindle", "test")));
        }
    }

    private record FixedFiles(boolean isStoreOnNode) implements ControlPlaneSource {
        @Override
        public byte[] archive() {
            return FILES.clone();
        }

        @Override
        public ControlPlane describe(Optional<EtcdKv> member, long revision) {
            return new ControlPlane(
                    "kubeadm",
                    Optional.empty(),
                    "m1",
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(List.of("a key is missing")),
                    Optional.empty());
        }
    }

    private Path file(String name) {
        return files.directory().resolve(name);
    }

    private KeepPlan plan() {
        try {
            return files.plan();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void request(String name, String nodes) {
        site.apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata: {name: %s, namespace: %s}
                spec: {source: {controlPlane: %s}, destination: {name: node}}
                """.formatted(name, NODES, nodes));
    }

    private Resource<EtcdBackup> backup(String name) {
        return site.admin().resources(EtcdBackup.class).inNamespace(NODES).withName(name);
    }

    private EtcdBackup await(String name, BackupPhase phase) {
        return awaitStatus(name, status -> status.phase() == phase);
    }

    private void awaitCopy(String name, BackupPhase phase) {
        awaitStatus(name, status -> status.copies().stream().anyMatch(copy -> copy.phase() == phase));
    }

    private EtcdBackup awaitStatus(String name, Predicate<EtcdBackupStatus> condition) {
        return backup(name)
                .waitUntilCondition(
                        found -> found != null && found.getStatus() != null && condition.test(found.getStatus()),
                        SOON.toSeconds(),
                        TimeUnit.SECONDS);
    }

    /** Changes the spec, and waits until the agent has seen that. */
    private void patchSchedule(String spec) {
        Long generation = Long.valueOf(site.kubectl(
                        "-n",
                        NODES,
                        "patch",
                        "ebs",
                        "control-plane",
                        "--type=merge",
                        "-p",
                        "spec: " + spec,
                        "-o",
                        "jsonpath={.metadata.generation}")
                .strip());
        Await.until(
                "the agent to see it", SOON, () -> generation.equals(schedule().observedGeneration()));
    }

    private void awaitSchedule(String message) {
        Await.until(
                message, SOON, () -> String.valueOf(schedule().message()).contains(message), () -> "; " + schedule());
    }

    private EtcdBackupScheduleStatus schedule() {
        return site.admin()
                .resources(EtcdBackupSchedule.class)
                .inNamespace(NODES)
                .withName("control-plane")
                .waitUntilCondition(found -> found.getStatus() != null, SOON.toSeconds(), TimeUnit.SECONDS)
                .getStatus();
    }
}
