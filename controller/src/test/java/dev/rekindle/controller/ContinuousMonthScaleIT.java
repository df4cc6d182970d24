package dev.rekindle.controller;

import static dev.rekindle.repository.log.GeneratedLog.DAY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.schedule.ContinuousReport;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.backup.recorder.RecorderOptions;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.repository.log.GeneratedLog;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.fault.FaultServer;
import dev.rekindle.testing.fault.RecordedRequest;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.BucketOption;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One controller records busy etcds whose old segments are locked. What that costs is printed. */
@Tag("soak")
@ApiServer
@Timeout(value = 55, unit = TimeUnit.MINUTES)
class ContinuousMonthScaleIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    private final KubernetesApi api;
    private final TestNamespace namespace;
    private final S3Bucket bucket;
    private final Path work;
    private final List<EtcdProcess> etcds = new ArrayList<>();

    ContinuousMonthScaleIT(
            KubernetesApi api,
            TestNamespace namespace,
            @ObjectStore(value = StoreServer.MINIO, options = BucketOption.OBJECT_LOCK) S3Bucket bucket,
            @TempDir Path work) {
        this.api = api;
        this.namespace = namespace;
        this.bucket = bucket;
        this.work = work;
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 1})
    void recordsTwentyEtcds(int days) throws Exception {
        var log = GeneratedLog.endingAt(Instant.now().minusSeconds(60), days * DAY);
        try (FaultServer store = FaultServer.inFrontOf(bucket.server().endpoint())) {
            record(20, log, store.otherwise(new GeneratedBucket(bucket, log)));
        }
    }

    @Test
    void recordsBesideRealSegments() throws Exception {
        var log = GeneratedLog.endingAt(Instant.now().minusSeconds(60), 50_000);
        LongStream.rangeClosed(1, log.length())
                .parallel()
                .forEach(sequence -> put(0, log.key(sequence), log.bytes(sequence)));
        try (FaultServer store = FaultServer.inFrontOf(bucket.server().endpoint())) {
            record(1, log, store);
        }
    }

    private void record(int count, GeneratedLog log, FaultServer store) throws Exception {
        String what = count + " etcds with " + log.length() + " segments each: ";
        try (ApiFixture site = ApiFixture.of(api, namespace);
                var writer = Executors.newSingleThreadScheduledExecutor()) {
            String destination = site.destination(
                    bucket,
                    bucket.server().access().at(store.url()),
                    "{from: All}",
                    "  objectLock: {mode: Governance, days: 30}");
            for (int i = 0; i < count; i++) {
                int etcd = i;
                log.backups(DAY / 2).forEach((key, bytes) -> put(etcd, key, bytes));
                etcds.add(EtcdProcess.of(EtcdVersion.V3_6).start());
                ContinuousIT.schedule(site, "s-" + i, "edge-" + i, etcds.getLast(), destination);
            }
            var _ = writer.scheduleWithFixedDelay(
                    () -> etcds.forEach(etcd -> etcd.api().put("k", "v")), 0, 4, TimeUnit.SECONDS);
            try (var first = ControllerProcess.asShipped(api, site.namespace())) {
                await(site, first, ContinuousReport::recording);
                first.kill();
            }
            Instant restart = Instant.now();
            try (var controller = ControllerProcess.asShipped(api, site.namespace())) {
                await(
                        site,
                        controller,
                        report -> report.recording()
                                && Objects.requireNonNull(report.lastRestorableTime())
                                        .isAfter(restart.plusSeconds(1)));
                System.out.println(what + "all record again after " + since(restart));
                await(
                        site,
                        controller,
                        report -> Objects.requireNonNull(report.firstRestorableTime())
                                .isBefore(log.time(2)));
                System.out.println(what + "all was listed after " + since(restart));
                System.out.println(what + "requests of each in an hour " + steadyRequests(store, count));
                System.out.println(what + memory(controller));
                await(site, controller, ContinuousReport::recording);
            }
            assertThat(store.requests())
                    .noneMatch(request ->
                            request.method().equals("DELETE") && request.path().endsWith(".segment"));
            System.out.println(what + timeReads(log, store.url()));
        } finally {
            etcds.forEach(EtcdProcess::close);
        }
    }

    private void put(int etcd, String key, byte[] bytes) {
        bucket.server().requests().put(bucket.name(), directory(etcd) + key, bytes);
    }

    private String directory(int etcd) {
        return "production/" + namespace.name() + "/edge-" + etcd + "/";
    }

    private void await(ApiFixture site, ControllerProcess controller, Predicate<ContinuousReport> wanted) {
        Await.pollSlowly(
                "the statuses",
                TIMEOUT,
                () ->
                        site
                                .client()
                                .resources(EtcdBackupSchedule.class)
                                .inNamespace(site.namespace())
                                .list()
                                .getItems()
                                .stream()
                                .allMatch(one -> one.getStatus() != null
                                        && Optional.ofNullable(one.getStatus().continuous())
                                                .filter(wanted)
                                                .isPresent()),
                controller::output);
    }

    private static String since(Instant start) {
        return Duration.between(start, Instant.now()).toSeconds() + " s";
    }

    private static String steadyRequests(FaultServer store, int etcds) {
        // A start reads the last hour's headers once, for the chart.
        var reads = new AtomicLong();
        Await.until(
                "the reads of the start",
                TIMEOUT,
                Duration.ofSeconds(10),
                () -> {
                    long count = store.requests().stream()
                            .filter(request -> request.header("Range").isPresent())
                            .count();
                    return count - reads.getAndSet(count) < 10L * etcds;
                },
                () -> "");
        int before = store.requests().size();
        Duration period = RecorderOptions.DEFAULTS.checkInterval().multipliedBy(2);
        Instant end = Instant.now().plus(period);
        Await.pollSlowly("two checks", TIMEOUT, () -> Instant.now().isAfter(end));
        var counts = new TreeMap<String, Long>();
        for (RecordedRequest request : store.requests().stream().skip(before).toList()) {
            counts.merge(request.query().contains("list-type") ? "LIST" : request.method(), 1L, Long::sum);
        }
        counts.replaceAll((_, count) -> count * Duration.ofHours(1).dividedBy(period) / etcds);
        return counts.toString();
    }

    /** The serial collector keeps the heap that it has needed, so its size before a full collection is the peak. */
    private static String memory(ControllerProcess controller) throws IOException {
        Command jcmd = Command.of(Path.of(System.getProperty("java.home"), "bin", "jcmd"))
                .with(List.of(String.valueOf(controller.pid())));
        String heap = jcmd.with(List.of("GC.heap_info")).run().orFail().out();
        String live = jcmd.with(List.of("GC.class_histogram")).run().orFail().out();
        return "at most " + (Cost.peakMemory(controller.pid()) >> 20) + " MiB of memory; live objects and bytes: "
                + live.substring(live.lastIndexOf("Total")) + heap;
    }

    /** The first rounds warm the JVM up. */
    private String timeReads(GeneratedLog log, URI endpoint) throws IOException {
        var point = new Selector.At(new RestorePoint.AtTime(log.time(log.length() / 2 + 700)));
        String times = "";
        try (var store = ContinuousHourIT.open(bucket, directory(0), endpoint, work)) {
            for (int round = 0; round < 4; round++) {
                var repository = new Repository(store, ObjectPrefix.ROOT, Optional.empty(), List.of());
                long start = System.nanoTime();
                assertThat(LogIndex.read(repository.log(ObjectPrefix.ROOT))
                                .window()
                                .segments())
                        .isGreaterThan(log.length());
                long listed = System.nanoTime();
                assertThat(repository.resolve(point, Set.of()).revision()).isEqualTo(log.length() / 2 + 700);
                times = "list " + (listed - start) / 1_000_000 + " ms, choosing a point "
                        + (System.nanoTime() - listed) / 1_000_000 + " ms";
            }
        }
        return times;
    }
}
