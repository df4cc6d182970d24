package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.StopReport;
import dev.rekindle.controller.restore.machine.RestoreStateMachine;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Sample;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.CrashingClient;
import dev.rekindle.testing.kubernetes.ForeignKind;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Clients are down whenever etcd is, and come back however the restore ends and wherever its controller is killed. */
@ApiServer
class StopClientsIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String HYPERSHIFT = "hypershift.openshift.io/v1beta1";

    /** Those of {@link RestartIT}, a status, and a stop and a start of each of three objects. */
    private static final int WRITES = 18;

    private static EtcdProcess etcd;
    private static ForeignKind hostedClusters;
    private SingleMemberFixture fixture;
    private KubernetesClient admin;
    private String namespace;

    @BeforeAll
    static void start(KubernetesApi api) {
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        hostedClusters = ForeignKind.install(api.client(), HYPERSHIFT, "HostedCluster");
    }

    @AfterAll
    static void stop() {
        hostedClusters.close();
        etcd.close();
    }

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace) {
        this.namespace = namespace.name();
        admin = api.client();
        fixture = new SingleMemberFixture(InstalledApi.complete(api, namespace), etcd);
        workload("Deployment", "api", 3);
        workload("StatefulSet", "web", 2);
        workload("Deployment", "idle", 0);
        create("{apiVersion: " + HYPERSHIFT + ", kind: HostedCluster, metadata: {name: shop}, spec: {release: one}}");
        fixture.pinnedWith(
                "clients: [{kind: Deployment, name: api}, {kind: StatefulSet, name: web}, {kind: Deployment, name: idle}],"
                        + " pause: [{kind: HostedCluster, name: shop, namespace: " + this.namespace + "}]");
    }

    static List<Integer> someWrites() {
        return Sample.oneIn(6).of(IntStream.range(0, WRITES).boxed().toList());
    }

    @Slow
    @ParameterizedTest
    @MethodSource("someWrites")
    void resumesAfterKill(int writes) {
        assertThat(run(writes, fixture::simulate, this::hasEnded))
                .as("survived")
                .isFalse();
        run(fixture::simulate, this::hasEnded);

        assertResumed(RestorePhase.COMPLETED);
    }

    @Test
    void resumesAfterRollback() {
        run(fixture::simulateWithBadData, this::hasEnded);

        assertResumed(RestorePhase.ROLLED_BACK);
    }

    @Core
    @Test
    void keepsEtcdUntilClientsAreGoneAndResumesAfterCancel() {
        create("""
                apiVersion: v1
                kind: Pod
                metadata: {name: api-5d-x, labels: {pod-template-hash: 5d}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: api-5d, uid: u, controller: true}]}
                spec: {containers: [{name: any, image: any}]}
                """);
        run(() -> {}, () -> String.valueOf(fixture.status().message()).contains("still has the pods api-5d-x"));
        assertThat(fixture.injection()).isEmpty();

        request("cancel");
        run(() -> {}, this::hasEnded);

        assertResumed(RestorePhase.CANCELLED);
    }

    @Test
    void stopsClientAgainThatAnotherWriterStarts() {
        run(fixture::ownerCreatesPod, () -> fixture.injection().isPresent());
        admin.apps()
                .deployments()
                .inNamespace(namespace)
                .withName("api")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"replicas\": 1}}");

        run(fixture::simulate, this::hasEnded);

        assertResumed(RestorePhase.COMPLETED);
        assertThat(Objects.requireNonNull(fixture.status().preflight()).warnings())
                .anyMatch(warning -> warning.contains("another writer started Deployment/api"));
    }

    @Test
    void namesCommandForClientThatItMayNotScaleBack() {
        run(fixture::ownerCreatesPod, () -> fixture.injection().isPresent());
        admin.namespaces()
                .withName(namespace)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"labels\": {\"rekindle.dev/restore\": null}}}");
        request("cancel");

        run(() -> {}, this::hasEnded);

        assertThat(fixture.status().message()).startsWith("still stopped: StatefulSet/web, Deployment/api");
        assertThat(fixture.status().stopped())
                .anySatisfy(report -> assertThat(report.message()).endsWith("scale deployment/api --replicas=3"));
    }

    private void assertResumed(RestorePhase phase) {
        assertThat(fixture.status().phase()).as("%s", fixture.status()).isEqualTo(phase);
        assertThat(fixture.status().stopped())
                .extracting(StopReport::state)
                .containsExactly("Resumed", "Resumed", "Resumed", "Unchanged");
        assertThat(observed()).isEqualTo("3 2 0 null");
    }

    private void run(Runnable others, BooleanSupplier until) {
        assertThat(run(Integer.MAX_VALUE, others, until)).isTrue();
    }

    /** Runs one controller, and returns false if it was killed. */
    private boolean run(int writes, Runnable others, BooleanSupplier until) {
        try (CrashingClient mortal = fixture.installed().mortal(writes);
                var watches = new PodWatches(mortal.client(), (_, _) -> {})) {
            RestoreStateMachine controller = fixture.controller(mortal.client(), watches);
            Await.until(
                    "the restore to get there",
                    SOON,
                    () -> {
                        try {
                            controller.advance(fixture.restore());
                        } catch (InterruptedException e) {
                            throw new AssertionError(e);
                        } catch (RuntimeException e) {
                            if (!CrashingClient.isKilled(e)) {
                                throw e;
                            }
                            return true;
                        }
                        if (fixture.injection().isPresent()) {
                            assertThat(observed()).isEqualTo("0 0 0 true");
                        }
                        others.run();
                        return until.getAsBoolean();
                    },
                    () -> "; last seen: " + fixture.status());
            return mortal.left() >= 0;
        }
    }

    /** Returns the replicas of the three clients, and the pause. */
    private String observed() {
        return Stream.of(
                        field("apps/v1", "Deployment", "api", "replicas"),
                        field("apps/v1", "StatefulSet", "web", "replicas"),
                        field("apps/v1", "Deployment", "idle", "replicas"),
                        field(HYPERSHIFT, "HostedCluster", "shop", "pausedUntil"))
                .collect(Collectors.joining(" "));
    }

    private String field(String apiVersion, String kind, String name, String field) {
        return String.valueOf(admin.genericKubernetesResources(apiVersion, kind)
                .inNamespace(namespace)
                .withName(name)
                .require()
                .<Object>get("spec", field));
    }

    private boolean hasEnded() {
        return RestoreStatusStore.isTerminal(fixture.restore());
    }

    private void request(String field) {
        admin.resource(fixture.restore())
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"" + field + "\":true}}");
    }

    private void workload(String kind, String name, int replicas) {
        create(
                "{apiVersion: apps/v1, kind: %s, metadata: {name: %s}, spec: {replicas: %d, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: any, image: any}]}}}}"
                        .formatted(kind, name, replicas));
    }

    private void create(String yaml) {
        admin.resource("---\n" + yaml).inNamespace(namespace).create();
    }
}
