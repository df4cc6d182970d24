package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.UndoReport;
import dev.rekindle.controller.restore.injection.InjectionDryRun;
import dev.rekindle.controller.restore.machine.RestoreStateMachine;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.LoopbackPort;
import dev.rekindle.testing.fault.TcpFaultProxy;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A restore ends, and says what it saw, whatever the API servers and the nodes do. */
@ApiServer
class DeadlinesIT {
    private static final Duration SOON = Duration.ofMinutes(1);

    /** The test certificate names 127.0.0.1, as that of OpenShift names the Service. */
    private static final InetAddress UNCERTIFIED = InetAddress.ofLiteral("127.0.0.2");

    private final List<HasMetadata> created = new ArrayList<>();
    private EtcdProcess etcd;
    private SingleMemberFixture fixture;
    private KubernetesClient admin;
    private PodWatches watches;
    private Clock clock = Clock.systemUTC();

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace) {
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        fixture = new SingleMemberFixture(InstalledApi.complete(api, namespace), etcd);
        fixture.pinned();
        admin = api.client();
        watches = new PodWatches(fixture.installed().controller(), (where, name) -> {});
        until("its pod to be injected", () -> {
            fixture.ownerCreatesPod();
            return InjectedPod.hasToken(pod(), SingleMemberFixture.TOKEN);
        });
    }

    /** Other classes use the same API server. */
    @AfterEach
    void end() {
        created.forEach(object -> admin.resource(object).delete());
        watches.close();
        etcd.close();
    }

    @Core
    @Test
    void asksApiServerWhoseCertificateLacksItsAddress(KubernetesApi api) {
        try (var server = TcpFaultProxy.inFrontOf(api.server().url().getPort(), UNCERTIFIED);
                var client = new InjectionDryRun.ApiServers(admin).connectTo("https://127.0.0.2:" + server.port())) {
            publish(server.port());

            assertCancelRecreatesPod();

            assertThat(server.connections()).isPositive();
            assertThat(client.namespaces().withName("default").get()).isNotNull();
        }
    }

    @Test
    void asksTheServiceIfApiServerIsUnreachable() {
        try (var unused = LoopbackPort.reserve();
                var server = TcpFaultProxy.inFrontOf(unused.number(), UNCERTIFIED)) {
            publish(server.port());

            assertCancelRecreatesPod();
        }
    }

    @Test
    void cleanupLeavesPodWhoseInitContainerNeverEnds() {
        fixture.node().writeStatus(pod(), """
                phase: Pending
                initContainerStatuses:
                - {name: restore-localize, image: any, imageID: any, ready: false, restartCount: 0, state: {running: {}}}
                """);
        request("cancel");

        assertEndsAtDeadline("restore-localize still runs in etcd-0", RestorePhase.CANCELLED);

        assertThat(fixture.status().message()).startsWith("cancelled by the user. StatefulSet/etcd:");
        assertThat(fixture.pod()).isPresent();
        assertThat(fixture.lock()).isEmpty();
    }

    @Test
    void cleanupEndsIfInjectionStays() {
        fixture.installed()
                .controller()
                .resource(fixture.injection().orElseThrow())
                .edit(injection -> {
                    injection.addFinalizer("example.com/stuck");
                    return injection;
                });
        request("cancel");

        assertEndsAtDeadline("still applies the deleted RestoreInjection", RestorePhase.CANCELLED);

        assertThat(fixture.pod()).isEmpty();
        assertThat(fixture.ticket()).isEmpty();
    }

    @Test
    void cleanupEndsIfPodsCannotBeDeleted() {
        rejectDeletionOfPods();
        request("cancel");

        assertEndsAtDeadline("pods stay here", RestorePhase.CANCELLED);

        assertThat(fixture.lock()).isEmpty();
    }

    @Test
    void rollbackEndsIfPodsCannotBeDeleted() {
        rejectDeletionOfPods();
        fixture.kubeletRuns(0, "{\"reason\":\"Restored\",\"clusterId\":\"1\",\"archived\":\"/data/archive-x\"}");

        assertEndsAtDeadline("pods stay here", RestorePhase.FAILED);

        assertThat(fixture.status().message()).contains("Its rollback was stopped");
        assertThat(fixture.injection()).isEmpty();
    }

    @Test
    void undoIsRefusedIfItsPodsKeepVanishing() {
        fixture.kubeletRuns(
                0,
                "{\"reason\":\"Restored\",\"archived\":\"/var/lib/etcd/data/.rekindle/archive-%s\"}"
                        .formatted(SingleMemberFixture.TOKEN));
        request("cancel");
        until("it to be over", this::hasEnded);
        fixture.runsOnNodeWithClaim(false);
        request("undo");
        until("a pod that checks the archive", () -> !fixture.node().trials().isEmpty());

        clock = Clock.offset(clock, Duration.ofMinutes(6));
        fixture.node()
                .trials()
                .forEach(pod -> admin.resource(pod).withGracePeriod(0).delete());
        round();

        UndoReport undo = Objects.requireNonNull(fixture.status().undo());
        assertThat(undo.message()).contains("refused", "no result within 5 minutes");
        assertThat(fixture.node().trials()).isEmpty();
        assertThat(fixture.lock()).isEmpty();
    }

    private void assertCancelRecreatesPod() {
        request("cancel");
        until("it to be over", this::hasEnded);

        assertThat(fixture.status().message()).endsWith("old data comes back into service");
        assertThat(fixture.pod()).isEmpty();
        assertThat(fixture.lock()).isEmpty();
    }

    private void assertEndsAtDeadline(String observed, RestorePhase phase) {
        until(
                "the status to name the wait",
                () -> String.valueOf(fixture.status().message()).contains(observed));
        clock = Clock.offset(clock, Duration.ofMinutes(29));
        round();
        assertThat(hasEnded()).isFalse();

        clock = Clock.offset(clock, Duration.ofMinutes(32));
        round();

        assertThat(hasEnded()).as("%s", fixture.status()).isTrue();
        assertThat(fixture.status().phase()).isEqualTo(phase);
        assertThat(fixture.status().message()).containsOnlyOnce(observed);
    }

    /** Only the type FQDN takes a loopback address. */
    private void publish(int port) {
        create("""
                apiVersion: discovery.k8s.io/v1
                kind: EndpointSlice
                metadata: {name: uncertified, namespace: default, labels: {kubernetes.io/service-name: kubernetes}}
                addressType: FQDN
                endpoints: [{addresses: [127.0.0.2]}]
                ports: [{name: https, port: %d}]
                """.formatted(port));
    }

    private void rejectDeletionOfPods() {
        String name = fixture.installed().namespace();
        create("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicy
                metadata: {name: %s}
                spec:
                  matchConstraints:
                    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [pods]}]
                  validations: [{expression: "request.namespace != '%s'", message: pods stay here}]
                """.formatted(name, name));
        create("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicyBinding
                metadata: {name: %s}
                spec: {policyName: %s, validationActions: [Deny]}
                """.formatted(name, name));
        Await.until("the policy to be in force", SOON, () -> {
            try {
                admin.resource(pod()).dryRun().delete();
                return false;
            } catch (KubernetesClientException refused) {
                return true;
            }
        });
    }

    private void create(String yaml) {
        created.add(admin.resource(yaml).create());
    }

    private void request(String field) {
        admin.resource(fixture.restore())
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"%s\":true}}".formatted(field));
    }

    private void until(String what, BooleanSupplier condition) {
        Await.until(
                what,
                SOON,
                () -> {
                    round();
                    return condition.getAsBoolean();
                },
                () -> "; last seen: " + fixture.status());
    }

    private void round() {
        RestoreStateMachine controller = fixture.controller(fixture.installed().controller(), watches, clock);
        EtcdRestore restore = fixture.restore();
        try {
            var _ = hasEnded() ? controller.reconcileEnded(restore) : controller.advance(restore);
        } catch (KubernetesClientException e) {
            // The operator's framework retries.
            assertThat(e).hasMessageContaining("pods stay here");
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private boolean hasEnded() {
        return RestoreStatusStore.isTerminal(fixture.restore());
    }

    private Pod pod() {
        return fixture.pod().orElseThrow();
    }
}
