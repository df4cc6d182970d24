package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.schedule.ContinuousReport;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.backup.recorder.RecorderOptions;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.fault.FaultServer;
import dev.rekindle.testing.fault.RecordedRequest;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A hundred recorded schedules on two quiet etcds fit the Deployment's memory. What they ask of the store is printed. */
@Tag("soak")
@ApiServer
class ContinuousScaleIT {
    private static final int SCHEDULES = 100;
    private static final Duration TIMEOUT = Duration.ofMinutes(20);

    @Test
    void recordsHundredQuietEtcds(
            KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket)
            throws IOException {
        try (ApiFixture site = ApiFixture.of(api, namespace);
                EtcdProcess one = EtcdProcess.of(EtcdVersion.V3_6).start();
                EtcdProcess other = EtcdProcess.of(EtcdVersion.V3_6).start();
                FaultServer store =
                        FaultServer.inFrontOf(bucket.server().access().endpoint());
                ControllerProcess controller = ControllerProcess.asShipped(api, site.namespace())) {
            one.api().put("name", "one");
            other.api().put("name", "other");
            String destination =
                    site.destination(bucket, bucket.server().access().at(store.url()), "{from: All}");
            for (int i = 0; i < SCHEDULES; i++) {
                ContinuousIT.schedule(site, "s-" + i, "edge-" + i, i % 2 == 0 ? one : other, destination);
            }
            Await.pollSlowly("all to record", TIMEOUT, () -> recording(site) == SCHEDULES, controller::output);
            System.out.printf("all record: at most %d MiB of memory%n", Cost.peakMemory(controller.pid()) >> 20);

            int before = store.requests().size();
            Duration period = RecorderOptions.DEFAULTS.idleInterval();
            Instant end = Instant.now().plus(period);
            Await.pollSlowly("an idle interval", TIMEOUT, () -> Instant.now().isAfter(end));
            double scale = (double) Duration.ofDays(1).dividedBy(period) / SCHEDULES;
            store.requests().stream()
                    .skip(before)
                    .filter(request -> request.target().contains("change_log"))
                    .collect(Collectors.groupingBy(
                            RecordedRequest::method, Collectors.summarizingLong(RecordedRequest::bodyLength)))
                    .forEach((method, sent) -> System.out.printf(
                            "%s: %.0f requests with %.0f bytes per etcd and day%n",
                            method, (double) sent.getCount() * scale, (double) sent.getSum() * scale));
            long peak = Cost.peakMemory(controller.pid());
            System.out.printf("at most %d MiB of memory%n", peak >> 20);
            assertThat(peak).isLessThan(1L << 30);
        }
    }

    private static long recording(ApiFixture site) {
        return site
                .client()
                .resources(EtcdBackupSchedule.class)
                .inNamespace(site.namespace())
                .list()
                .getItems()
                .stream()
                .filter(one -> one.getStatus() != null
                        && ApiFixture.isTrue(one.getStatus().conditions(), ContinuousReport.CONDITION))
                .count();
    }
}
