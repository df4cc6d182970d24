package dev.rekindle.controller;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.InheritedBackups;
import dev.rekindle.api.schedule.ContinuousReport;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.controller.metrics.Metric;
import dev.rekindle.controller.metrics.Scrape;
import dev.rekindle.controller.volume.SimulatedVolumeServer;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.log.GeneratedLog;
import dev.rekindle.repository.log.SegmentFile;
import dev.rekindle.repository.log.SegmentHeader;
import dev.rekindle.repository.log.SegmentId;
import dev.rekindle.repository.log.TimeMark;
import dev.rekindle.repository.manifest.SigningKeys;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.fault.FaultServer;
import dev.rekindle.testing.fault.RecordedRequest;
import dev.rekindle.testing.gcs.FakeGcs;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.S3Request;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The whole controller records a real etcd. */
@ApiServer
class ContinuousIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    @Core
    @Test
    void followsSpecAndAccess(
            KubernetesApi api,
            TestNamespace namespace,
            @ObjectStore(StoreServer.MINIO) S3Bucket bucket,
            @TempDir Path node)
            throws Exception {
        try (ApiFixture site = ApiFixture.of(api, namespace);
                var volume = SimulatedVolumeServer.below(node);
                FakeGcs gcs = FakeGcs.start(FakeGcs.Access.ANYBODY);
                EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
                var controller = RunningController.start(
                        api, site.namespace(), RunningController.Options.DEFAULT.withPods(volume.pods()))) {
            etcd.api().put("first", "value");
            gcs.withBucket("backups");
            String s3 = site.destination(bucket);
            String google =
                    site.gcs("{bucket: backups, endpoint: '%s', privateNetworks: Allowed, credentials: {from: None}}"
                            .formatted(gcs.endpoint()));
            String disk = site.volume("backups");
            volume.serve(site.client(), site.namespace(), disk, "production/");
            var first = schedule(site, "first", "edge", etcd, s3, google);
            var second = schedule(site, "second", "edge", etcd, s3);
            var inGcs = schedule(site, "gcs", "gcs", etcd, google);
            var onVolume = schedule(site, "volume", "volume", etcd, disk);
            awaitReason(second, Reason.KEY_TAKEN);
            List.of(first, inGcs, onVolume).forEach(one -> awaitReason(one, Reason.RUNNING));

            etcd.api().put("second", "value");
            for (var one : List.of(first, inGcs, onVolume)) {
                await(
                        one,
                        status -> Objects.equals(
                                requireNonNull(status.continuous()).lastRevision(), 3L));
                assertThat(one.get().getStatus().completed()).as("bases").isEqualTo(1);
            }
            await(
                    first,
                    _ -> gcs.names("backups").stream()
                                    .filter(name -> name.contains("/edge/change_log/") && !name.endsWith(".pin"))
                                    .count()
                            > 1);
            await(
                    first,
                    _ -> site.client().events().v1().events().inNamespace(site.namespace()).list().getItems().stream()
                            .anyMatch(event -> "Record".equals(event.getAction())));
            assertThat(Scrape.of(controller.scrape().body()).of(Metric.CONTINUOUS_BYTES))
                    .filteredOn(series -> series.value() > 0)
                    .hasSize(3);

            first.patch(MERGE, "{\"spec\": {\"suspend\": true}}");
            onVolume.patch(MERGE, "{\"spec\": {\"continuous\": null}}");
            inGcs.delete();
            awaitReason(first, Reason.SUSPENDED);
            awaitReason(second, Reason.RUNNING);
            await(
                    onVolume,
                    status -> status.conditions().size() == 3
                            && Objects.equals(
                                    requireNonNull(status.continuous()).lastRevision(), 3L));

            site.client()
                    .resources(EtcdBackupDestination.class)
                    .withName(s3)
                    .patch(MERGE, "{\"spec\": {\"namespaces\": {\"from\": \"Names\", \"names\": [\"other\"]}}}");
            awaitReason(second, Reason.DESTINATION_NOT_PERMITTED);
            // Each recorder has a directory for keys while it runs.
            controller.awaitNoKeys();
        }
    }

    @Test
    void signsForACopyOnlyWhatItHasRecorded(
            KubernetesApi api,
            TestNamespace namespace,
            @ObjectStore(StoreServer.MINIO) S3Bucket unsigned,
            @ObjectStore(StoreServer.MINIO) S3Bucket signing)
            throws Exception {
        try (ApiFixture site = ApiFixture.of(api, namespace);
                EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            Instant time = Instant.now().minusSeconds(600);
            SegmentId id = SegmentId.first(time, Optional.empty());
            var marks = List.of(new TimeMark(time, time, 1, 0, 0));
            var header = new SegmentHeader(
                    id, Optional.empty(), Optional.empty(), "cafe", 1, 1, 1, marks, List.of(), List.of(), List.of());
            SegmentFile file = SegmentFile.seal(header, List.of(), ObjectEncoding.PLAIN, Optional.empty());
            String foreign = "production/" + site.namespace() + "/edge/change_log/" + id.path();
            unsigned.server()
                    .requests()
                    .put(unsigned.name(), foreign, file.bytes().toByteArray());
            site.apply("apiVersion: v1\nkind: Secret\nmetadata: {name: signing, namespace: " + site.namespace()
                    + "}\nstringData: "
                    + Serialization.asJson(
                            Map.of("privateKey", SigningKeys.generate().privatePem())));

            try (var _ = RunningController.start(api, site.namespace(), RunningController.Options.DEFAULT)) {
                String copy = site.destination(
                        signing, signing.server().access(), "{from: All}", "signing: {keySecret: {name: signing}}");
                var schedule = schedule(site, "edge", "edge", etcd, site.destination(unsigned), copy);
                await(
                        schedule,
                        status -> status.lastSuccess() != null
                                && !segments(signing).isEmpty());
                etcd.api().put("just before", "the shutdown");
            }

            assertThat(segments(signing))
                    .doesNotContain(foreign)
                    .hasSize(segments(unsigned).size() - 1);
        }
    }

    @Slow
    @Test
    void leavesTheLogOfAnEarlierNamespace(
            KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket)
            throws Exception {
        try (ApiFixture site = ApiFixture.of(api, namespace);
                EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
                FaultServer store = FaultServer.inFrontOf(bucket.server().endpoint());
                var _ = RunningController.start(api, site.namespace(), RunningController.Options.DEFAULT)) {
            var log = GeneratedLog.endingAt(Instant.now().minus(Duration.ofDays(40)), 3);
            store.otherwise(new GeneratedBucket(bucket, log));
            for (InheritedBackups rule : List.of(InheritedBackups.REFUSED, InheritedBackups.ALLOWED)) {
                String number = rule == InheritedBackups.ALLOWED ? "1" : "0";
                String destination = site.destination(
                        bucket,
                        bucket.server().access().at(store.url()),
                        "{from: All}",
                        "inheritedBackups: " + Serialization.asJson(rule));
                awaitReason(schedule(site, "s-" + number, "edge-" + number, etcd, destination), Reason.RUNNING);
            }
            Supplier<List<String>> deleted = () -> store.requests().stream()
                    .filter(request ->
                            request.method().equals("DELETE") && request.path().endsWith(".segment"))
                    .map(RecordedRequest::path)
                    .toList();

            Await.pollSlowly("retention", TIMEOUT, () -> !deleted.get().isEmpty());
            assertThat(deleted.get()).allMatch(path -> path.contains("/edge-1/"));
        }
    }

    @Slow
    @Test
    void showsWhatTheStoreHoldsWithoutARecorder(
            KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket)
            throws Exception {
        try (ApiFixture site = ApiFixture.of(api, namespace);
                EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
                var _ = RunningController.start(api, site.namespace(), RunningController.Options.DEFAULT)) {
            var schedule = schedule(site, "edge", "edge", etcd, site.destination(bucket));
            awaitReason(schedule, Reason.RUNNING);
            var requests = bucket.server().requests();
            for (String key : requests.keys(bucket.name())) {
                if (key.endsWith(".manifest.json")) {
                    requests.sendOrFail(S3Request.of("DELETE", "/" + bucket.name() + "/" + key));
                }
            }

            schedule.patch(MERGE, "{\"spec\": {\"suspend\": true}}");

            await(schedule, status -> requireNonNull(status.continuous()).lastRestorableTime() == null);
        }
    }

    private static List<String> segments(S3Bucket bucket) {
        return bucket.server().requests().keys(bucket.name()).stream()
                .filter(key -> key.endsWith(".segment"))
                .toList();
    }

    /** Creates a schedule whose timetable takes no backup during a test. */
    static Resource<EtcdBackupSchedule> schedule(
            ApiFixture site, String name, String directory, EtcdProcess etcd, String destination, String... copies) {
        site.apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupSchedule
                metadata: {name: %s, namespace: %s}
                spec:
                  schedule: "0 0 1 7 *"
                  continuous: {window: 1h}
                  template:
                    source: {endpoints: {name: %s, urls: ["%s"], discovery: NamedOnly}}
                    destination: {name: %s}
                    copies: %s
                """.formatted(name, site.namespace(), directory, etcd.clientUrl(), destination, List.of(copies)));
        return site.client()
                .resources(EtcdBackupSchedule.class)
                .inNamespace(site.namespace())
                .withName(name);
    }

    private static void awaitReason(Resource<EtcdBackupSchedule> schedule, Reason reason) {
        await(
                schedule,
                status -> status.conditions().stream()
                        .anyMatch(one -> one.type().equals(ContinuousReport.CONDITION)
                                && one.reason().equals(reason.toString())));
    }

    private static void await(Resource<EtcdBackupSchedule> schedule, Predicate<EtcdBackupScheduleStatus> wanted) {
        Await.pollSlowly(
                "the schedule's status",
                TIMEOUT,
                () -> Optional.ofNullable(schedule.get().getStatus())
                        .filter(wanted)
                        .isPresent(),
                () -> Serialization.asYaml(schedule.get().getStatus()));
    }
}
