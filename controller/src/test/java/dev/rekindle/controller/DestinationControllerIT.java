package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Condition;
import dev.rekindle.api.ConditionStatus;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus.Finding;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus.Verdict;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.fault.FaultServer;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.S3Profile;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a destination's status after a probe of a real store, and the controller's health endpoints. */
@ApiServer
class DestinationControllerIT {
    private static final Duration SOON = Duration.ofMinutes(2);

    private final KubernetesApi api;
    private ApiFixture site;
    private RunningController controller;

    DestinationControllerIT(KubernetesApi api) {
        this.api = api;
    }

    @BeforeEach
    void install(TestNamespace namespace) {
        site = ApiFixture.of(api, namespace);
        controller = RunningController.start(api, namespace.name(), 1);
    }

    @AfterEach
    void end() {
        controller.close();
        site.close();
    }

    @Test
    void workingDestinationReportsLocationAndFindings(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        EtcdBackupDestinationStatus status = tried(site.destination(bucket));

        assertThat(ready(status).status()).isEqualTo(ConditionStatus.TRUE);
        assertThat(ready(status).reason()).isEqualTo("Available");
        assertThat(status.location()).isEqualTo("s3://" + bucket.name() + "/production/");
        assertThat(status.findings())
                .filteredOn(finding -> finding.check().equals("CreateOnly"))
                .singleElement()
                .extracting(Finding::verdict)
                .isEqualTo(Verdict.GOOD);
        // It is tried once more where somebody else has written the status first.
        Await.until(
                "nothing to be left of the trial",
                SOON,
                () -> bucket.server().requests().keys(bucket.name()).isEmpty());
    }

    @Core
    @Test
    void reportsAndAvoidsUnsupportedFeatures(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        try (FaultServer service = S3Profile.BACKBLAZE.start();
                EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            etcd.api().put("name", "rekindle");
            String name = site.destination(bucket, bucket.server().access().at(service.url()), "{from: All}");

            EtcdBackupDestinationStatus status = tried(name);
            assertThat(ready(status).status()).isEqualTo(ConditionStatus.TRUE);
            assertThat(status.message())
                    .contains("objects are read back instead", "checks for the object before writing instead");

            site.backup("nightly", name, etcd.clientUrl());
            assertThat(site.awaitEnd("nightly").phase()).isEqualTo(BackupPhase.COMPLETED);
            assertThat(service.requests())
                    .filteredOn(request -> request.path().contains("nightly"))
                    .isNotEmpty()
                    .noneMatch(request -> request.text().contains("x-amz-checksum"));
        }
    }

    @Test
    void wrongKeysAreDeniedAndNotRepeated(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String name =
                site.destination(bucket, bucket.server().access().as("nobody", "a-wrong-secret-key"), "{from: All}");

        EtcdBackupDestinationStatus status = tried(name);

        assertThat(ready(status).status()).isEqualTo(ConditionStatus.FALSE);
        assertThat(ready(status).reason()).isEqualTo("StoreDenied");
        assertThat(Serialization.asYaml(site.destination(name))).doesNotContain("a-wrong-secret-key");
    }

    @Test
    void aBucketThatIsNotThereIsNamed(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        EtcdBackupDestinationStatus status = tried(site.destination(new S3Bucket(bucket.server(), "no-such-bucket")));

        assertThat(ready(status).status()).isEqualTo(ConditionStatus.FALSE);
        assertThat(ready(status).reason()).isEqualTo("BucketNotFound");
        assertThat(status.message()).contains("no-such-bucket");
    }

    /** Its interval is five minutes. */
    @Test
    void reprobesFailingDestinationSoon(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String late = bucket.name() + "-late";
        String name = site.destination(new S3Bucket(bucket.server(), late));
        assertThat(ready(tried(name)).status()).isEqualTo(ConditionStatus.FALSE);

        bucket.server().createBucket(late);

        Await.until(
                "the destination to be ready",
                Duration.ofMinutes(1),
                () -> ready(site.destination(name).getStatus()).status() == ConditionStatus.TRUE);
    }

    @Test
    void onlyReadinessDependsOnWatches() throws IOException, InterruptedException {
        var ready = new AtomicBoolean();
        try (HealthServer probes = HealthServer.listen(0, ready::get, () -> "")) {
            assertThat(answer(probes, "/livez")).isEqualTo(200);
            assertThat(answer(probes, "/readyz")).isEqualTo(503);
            ready.set(true);
            assertThat(answer(probes, "/readyz")).isEqualTo(200);
            assertThat(answer(probes, "/elsewhere")).isEqualTo(404);
        }
        assertThat(controller.probe("/livez")).isEqualTo(200);
        controller.awaitReady();
    }

    @Test
    void failedMetricsReturnError() throws IOException, InterruptedException {
        var broken = new AtomicBoolean(true);
        try (HealthServer probes = HealthServer.listen(0, () -> true, () -> {
            if (broken.get()) {
                throw new IllegalStateException("on purpose");
            }
            return "up 1\n";
        })) {
            assertThat(answer(probes, "/metrics")).isEqualTo(500);
            broken.set(false);
            assertThat(answer(probes, "/metrics")).isEqualTo(200);
        }
    }

    private static int answer(HealthServer probes, String path) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + probes.port() + path))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }

    private EtcdBackupDestinationStatus tried(String name) {
        Await.pollSlowly(
                name + " to be tried",
                SOON,
                () -> status(name)
                        .map(EtcdBackupDestinationStatus::lastProbeTime)
                        .isPresent(),
                () -> Serialization.asYaml(site.destination(name)));
        return status(name).orElseThrow();
    }

    private Optional<EtcdBackupDestinationStatus> status(String name) {
        return Optional.ofNullable(site.destination(name)).map(EtcdBackupDestination::getStatus);
    }

    private static Condition ready(EtcdBackupDestinationStatus status) {
        return status.conditions().stream()
                .filter(condition -> condition.type().equals(Condition.READY))
                .findFirst()
                .orElseThrow();
    }
}
