package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.SecondWriter;
import dev.rekindle.controller.restore.machine.RestoreStateMachine;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Another writer keeps updating the StatefulSet during template injection. */
@ApiServer(mutation = ApiServer.Mutation.UNKNOWN)
@Slow
class SecondWriterIT {
    private static final Duration SOON = Duration.ofMinutes(3);

    private EtcdProcess etcd;
    private SingleMemberFixture fixture;

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace) {
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        fixture = new SingleMemberFixture(InstalledApi.complete(api, namespace), etcd);
    }

    @AfterEach
    void end() {
        etcd.close();
    }

    /** For example GitOps. Fields that it does not declare are kept, and replacing the object is rejected. */
    @Core
    @Test
    void toleratesReapplyingTheStatefulSet() throws InterruptedException {
        var writer = new SecondWriter(fixture.installed().admin(), fixture.set());
        fixture.pinnedByTemplate();

        runToEnd(() -> {
            writer.write();
            fixture.simulate();
        });

        assertThat(fixture.status().phase()).as("%s", fixture.status()).isEqualTo(RestorePhase.COMPLETED);
        assertThat(writer.refusals())
                .isNotEmpty()
                .allMatch(refusal -> refusal.contains("rekindle.dev/restore-lock")
                        && refusal.contains("cancel the one that it names"));
        assertThat(fixture.set().getSpec().getTemplate().getSpec().getInitContainers())
                .isEmpty();
    }

    /**
     * For example an operator that overwrites the template. Until the restore fails, no pod is created and etcd is
     * down.
     */
    @Test
    void reportsWriterThatRemovesInitContainer() throws InterruptedException {
        fixture.pinnedByTemplate();

        runToEnd(() -> {
            fixture.installed().admin().resource(without(fixture.set())).update();
            ownerWorks();
        });

        assertThat(RestoreStatusDraft.of(fixture.restore(), Clock.systemUTC()).reason())
                .as("%s", fixture.status())
                .isEqualTo(Reason.POD_SLIPPED_THROUGH);
        assertThat(fixture.status().message()).contains("removed restore-localize from the template", "managedFields");
        ownerWorks();
        assertThat(fixture.pod()).isPresent();
    }

    /** Creates the pod from the template, unless the gate rejects it. */
    private void ownerWorks() {
        fixture.pod().ifPresent(pod -> fixture.installed().admin().resource(pod).delete());
        try {
            fixture.installed()
                    .admin()
                    .resource(SingleMemberFixture.podOf(fixture.set(), SingleMemberFixture.POD))
                    .create();
        } catch (KubernetesClientException refused) {
            assertThat(refused).hasMessageContaining("restore-gate");
        }
    }

    private static StatefulSet without(StatefulSet set) {
        return new StatefulSetBuilder(set)
                .editSpec()
                .editTemplate()
                .editSpec()
                .withInitContainers()
                .withVolumes()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    private void runToEnd(Runnable others) throws InterruptedException {
        var client = fixture.installed().controller();
        try (var watches = new PodWatches(client, (namespace, name) -> {})) {
            RestoreStateMachine controller = fixture.controller(client, watches);
            Instant end = Instant.now().plus(SOON);
            while (controller.advance(fixture.restore()).isPresent()) {
                assertThat(Instant.now()).as("%s", fixture.status()).isBefore(end);
                others.run();
            }
        }
    }
}
