package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.ExpectedKeyspace;
import dev.rekindle.testing.Workload;
import dev.rekindle.testing.Workload.Compactions;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** GitOps declares the StatefulSet of an etcd each second, while that is restored in place with real data. */
@Tag("soak")
@ApiServer
class GitOpsIT {
    private static final String SET = "{statefulSet: {name: " + RestoringStatefulSet.NAME + "}}";

    @Test
    void doesNotDisturbARestore(
            KubernetesApi api,
            TestNamespace namespace,
            @ObjectStore(StoreServer.MINIO) S3Bucket bucket,
            @TempDir Path volume) {
        try (var installation = Installation.of(api, namespace);
                RunningController controller = RunningController.start(installation.controller(), Installation.SYSTEM);
                RestoringStatefulSet set = RestoringStatefulSet.of(installation, volume)) {
            Workload.on(set.etcd().api(), 5).run(100, Compactions.SOME);
            ExpectedKeyspace expected = ExpectedKeyspace.observe(set.etcd());
            var job = new Workflows(installation);
            job.backUp("before", SET, installation.store(bucket));
            set.etcd().api().put("written after the backup", "lost");

            StatefulSet declared = installation
                    .find(StatefulSet.class, RestoringStatefulSet.NAME)
                    .orElseThrow();
            var writer = new SecondWriter(installation.admin(), declared);
            try (ScheduledExecutorService gitOps = Executors.newSingleThreadScheduledExecutor()) {
                var writing = gitOps.scheduleAtFixedRate(writer::write, 0, 1, TimeUnit.SECONDS);
                installation.restore("back", """
                        source: {backup: {name: before}}
                        target: %s
                        existingData: Archive
                        """.formatted(SET));
                job.awaitRestore("back");
                assertThat(writing.isDone()).as("the other writer has ended").isFalse();
            }

            expected.assertSameKeys(set.etcd().api());
            assertThat(writer.refusals()).isNotEmpty().allMatch(refusal -> refusal.contains("restore-lock"));
            controller.awaitReady();
        }
    }
}
