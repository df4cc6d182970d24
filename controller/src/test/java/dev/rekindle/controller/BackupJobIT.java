package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.controller.backup.BackupSettings;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Bytes;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.fault.TcpFault;
import dev.rekindle.testing.fault.TcpFaultProxy;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code execution: Job} on an API server without nodes. A local process runs what the Job's pod would. */
@ApiServer
@Slow
class BackupJobIT {
    private static final int MEBIBYTE = 1 << 20;
    private static final Duration SOON = Duration.ofMinutes(3);

    private static ApiFixture installed;
    private static RunningController controller;
    private static EtcdProcess etcd;

    private final KubernetesApi api;
    private ApiFixture site;

    BackupJobIT(KubernetesApi api) {
        this.api = api;
    }

    @BeforeAll
    static void install(KubernetesApi api, TestNamespace namespace) {
        installed = ApiFixture.of(api, namespace);
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        etcd.api().put("name", "rekindle");
        controller = RunningController.start(
                api, namespace.name(), RunningController.Options.DEFAULT.withTakeOver(Duration.ofSeconds(5)));
    }

    @AfterAll
    static void uninstall() {
        controller.close();
        installed.close();
        etcd.close();
    }

    @BeforeEach
    void prepare(TestNamespace namespace) {
        site = installed.beside(namespace);
    }

    @AfterEach
    void end() {
        site.close();
    }

    @Test
    void jobTakesBackup(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        site.backup("large", site.destination(bucket), etcd.clientUrl(), "execution: Job", "timeout: 10m");

        Job job = awaitJob();
        var pod = job.getSpec().getTemplate().getSpec();
        assertThat(job.getSpec().getBackoffLimit()).isZero();
        assertThat(job.getSpec().getActiveDeadlineSeconds()).isBetween(600L, 720L);
        assertThat(job.getSpec().getTtlSecondsAfterFinished()).isEqualTo(600);
        assertThat(job.getSpec().getTemplate().getMetadata().getAnnotations())
                .containsEntry("cluster-autoscaler.kubernetes.io/safe-to-evict", "false");
        assertThat(pod.getContainers().getFirst().getArgs()).containsExactly("take-backup");
        assertThat(pod.getSecurityContext().getRunAsNonRoot()).isTrue();
        assertThat(pod.getNodeSelector()).containsOnlyKeys("kubernetes.io/os", "kubernetes.io/arch");
        assertThat(site.await("large", "waiting", now -> now.phase() == BackupPhase.QUEUED)
                        .message())
                .contains(job.getMetadata().getName());

        try (ControllerProcess worker = ControllerProcess.backup(api, installed.namespace(), job)) {
            EtcdBackupStatus status = site.awaitEnd("large");
            assertThat(status.phase()).as(status.message()).isEqualTo(BackupPhase.COMPLETED);
            assertThat(worker.awaitExit(SOON)).isZero();
        }
        assertThat(jobs()).hasSize(1);
    }

    @Core
    @Test
    void podThatNeverStartsFailsAttempt(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        site.backup("large", site.destination(bucket), etcd.clientUrl(), "execution: Job", "maxAttempts: 2");
        for (int attempt = 1; attempt <= 2; attempt++) {
            fail(awaitJob(attempt), "Error", "no room for heap");
        }

        EtcdBackupStatus status = site.awaitEnd("large");
        assertThat(status.phase()).isEqualTo(BackupPhase.FAILED);
        assertThat(status.attempts()).hasSize(2).allSatisfy(attempt -> {
            assertThat(attempt.reason()).isEqualTo("JobFailed");
            assertThat(attempt.message()).contains("it exited with code 137: no room for heap");
        });
        assertThat(jobs()).hasSize(2);
    }

    /** Simulates a pod that records its attempt and is then killed. */
    @Test
    void aPodThatRunsOutOfMemoryIsAFailedAttemptThatSaysWhatToRaise(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination = site.destination(bucket);
        site.backup("large", destination, etcd.clientUrl(), "execution: Job", "maxAttempts: 1");
        Job job = awaitJob();
        site.client()
                .resources(EtcdBackup.class)
                .inNamespace(site.namespace())
                .withName("large")
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), """
                        {"status": {"phase": "Running", "attempts": [{"number": 1, "id": "1", "startTime": "%s"}]}}
                        """.formatted(
                                Instant.now().truncatedTo(ChronoUnit.SECONDS)));
        fail(job, "OOMKilled", "proved 4 MB");

        EtcdBackupStatus status = site.awaitEnd("large");
        assertThat(status.phase()).isEqualTo(BackupPhase.FAILED);
        assertThat(status.message())
                .contains("the only attempt failed")
                .contains("ran out of memory")
                .contains("raise spec.jobs.memory of EtcdBackupDestination " + destination);
        assertThat(status.attempts())
                .singleElement()
                .satisfies(attempt -> assertThat(attempt.reason()).isEqualTo("JobFailed"));
        assertThat(jobs()).hasSize(1);
    }

    /** A pod that dies in the middle is silent, Kubernetes says that its Job has failed, and the next takes its place. */
    @Tag("soak")
    @Test
    void retriesAfterPodDies(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) throws InterruptedException {
        for (int i = 0; i < 16; i++) {
            etcd.api().put(Bytes.of("filling-" + i), Bytes.of("x".repeat(MEBIBYTE / 2)));
        }
        TcpFaultProxy way = TcpFaultProxy.inFrontOf(URI.create(etcd.clientUrl()).getPort())
                .throttle(TcpFault.Direction.TO_CLIENT, MEBIBYTE / 16);
        site.backup("large", site.destination(bucket), way.url(), "execution: Job");
        try (ControllerProcess worker = ControllerProcess.backup(api, installed.namespace(), awaitJob(1))) {
            site.await(
                    "large",
                    "streaming",
                    now -> now.progress() != null && now.progress().bytesDone() != null);
            worker.kill();
        }
        fail(awaitJob(1), "Error", "killed");
        way.throttle(TcpFault.Direction.TO_CLIENT, 0);
        Job second = awaitJob(2);
        // The controller of this test pauses less after a failure than the pod does, which would find nothing to do
        // yet.
        Instant due = Instant.now().plus(BackupSettings.Intervals.DEFAULT.firstRetry());
        Await.pollSlowly("the usual pause", SOON, () -> Instant.now().isAfter(due));

        try (way;
                ControllerProcess worker = ControllerProcess.backup(api, installed.namespace(), second)) {
            EtcdBackupStatus status = site.awaitEnd("large");
            assertThat(status.phase()).as(status.message()).isEqualTo(BackupPhase.COMPLETED);
            assertThat(status.attempts().getFirst().reason()).isEqualTo("JobFailed");
            assertThat(worker.awaitExit(SOON)).isZero();
        }
    }

    @Core
    @Test
    void deletingBackupDeletesJob(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        site.backup("large", site.destination(bucket), etcd.clientUrl(), "execution: Job");
        awaitJob();
        site.delete("large");

        site.awaitGone("large", SOON);
        Await.until("the Job to be gone", SOON, () -> jobs().isEmpty());
    }

    @Test
    void reportsWhyPodCannotStart(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        site.backup("large", site.destination(bucket), etcd.clientUrl(), "execution: Job");
        Job job = awaitJob();
        Pod pod = site.client().resource(pod(job)).create();
        pod.setStatus(new PodBuilder()
                .withNewStatus()
                .addNewCondition()
                .withType("PodScheduled")
                .withStatus("False")
                .withReason("Unschedulable")
                .withMessage("0/3 nodes are available: 3 Insufficient memory.")
                .endCondition()
                .endStatus()
                .build()
                .getStatus());
        site.client().resource(pod).updateStatus();

        assertThat(site.await(
                                "large",
                                "told why",
                                now -> now.message() != null && now.message().contains("Insufficient memory"))
                        .phase())
                .isEqualTo(BackupPhase.QUEUED);
    }

    private Job awaitJob() {
        return awaitJob(1);
    }

    private Job awaitJob(int attempt) {
        Await.pollSlowly("Job " + attempt, SOON, () -> job(attempt).isPresent());
        return job(attempt).orElseThrow();
    }

    private Optional<Job> job(int attempt) {
        return jobs().stream()
                .filter(job -> job.getMetadata().getName().endsWith("-" + attempt))
                .findFirst();
    }

    /** Returns the backup's Jobs, which are in the controller's namespace. */
    private List<Job> jobs() {
        return site.client().batch().v1().jobs().inNamespace(installed.namespace()).list().getItems().stream()
                .filter(job -> (site.namespace() + "/large")
                        .equals(job.getMetadata().getAnnotations().get("rekindle.dev/backup")))
                .toList();
    }

    /** Writes the statuses that the Job controller and the kubelet would. */
    private void fail(Job job, String reason, String said) {
        Pod pod = site.client().resource(pod(job)).create();
        pod.setStatus(new PodBuilder()
                .withNewStatus()
                .withPhase("Failed")
                .addNewContainerStatus()
                .withName("backup")
                .withImage("x")
                .withImageID("")
                .withReady(false)
                .withRestartCount(0)
                .withNewState()
                .withNewTerminated()
                .withExitCode(137)
                .withReason(reason)
                .withMessage(said)
                .endTerminated()
                .endState()
                .endContainerStatus()
                .endStatus()
                .build()
                .getStatus());
        site.client().resource(pod).updateStatus();
        String now = Instant.now().toString();
        job.setStatus(new JobBuilder()
                .withNewStatus()
                .withStartTime(now)
                .withFailed(1)
                .addNewCondition()
                .withType("FailureTarget")
                .withStatus("True")
                .endCondition()
                .addNewCondition()
                .withType("Failed")
                .withStatus("True")
                .withReason("BackoffLimitExceeded")
                .withMessage("Job has reached the specified backoff limit")
                .endCondition()
                .endStatus()
                .build()
                .getStatus());
        site.client().resource(job).updateStatus();
    }

    private static Pod pod(Job job) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(job.getMetadata().getName() + "-x")
                .withNamespace(job.getMetadata().getNamespace())
                .withLabels(job.getSpec().getTemplate().getMetadata().getLabels())
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("backup")
                .withImage("x")
                .endContainer()
                .endSpec()
                .build();
    }
}
