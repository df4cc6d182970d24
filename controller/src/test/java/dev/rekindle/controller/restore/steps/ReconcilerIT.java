package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.Role;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.restore.RestoreModule;
import dev.rekindle.controller.restore.preflight.Preflight.PreflightResult;
import dev.rekindle.controller.restore.replay.ReplayJobs;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import dev.rekindle.controller.restore.source.IssuedTicket;
import dev.rekindle.objectstore.net.AddressPolicy;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.javaoperatorsdk.operator.Operator;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore under JOSDK, from its creation on. */
@ApiServer
class ReconcilerIT {
    private static final Duration SOON = Duration.ofMinutes(3);

    private final AtomicReference<Function<EtcdRestore, PreflightResult>> verdict = new AtomicReference<>(this::clear);
    private EtcdProcess etcd;
    private SingleMemberFixture fixture;
    private RestoreModule restores;
    private Operator operator;

    @BeforeEach
    void start(KubernetesApi api, TestNamespace namespace, @TempDir Path work) {
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        fixture = new SingleMemberFixture(InstalledApi.complete(api, namespace), etcd);
        var client = fixture.installed().controller();
        Install install = new Install(
                namespace.name(),
                new Install.Directories(work, work),
                Install.Pods.ofCluster(Optional.empty(), Map.of()),
                AddressPolicy.Loopback.ALLOWED,
                List.of());
        restores = new RestoreModule(
                client,
                InstalledApi.IMAGES,
                restore -> verdict.get().apply(restore),
                new ReplayJobs(client, install, new Destinations(client, install), Clock.systemUTC()),
                (restore, life) -> new IssuedTicket(new TreeMap<>(), life),
                fixture.thisEtcd(),
                Clock.systemUTC());
        operator = new Operator(overrider -> overrider
                .withKubernetesClient(client)
                .withCloseClientOnStop(false)
                .checkingCRDAndValidateLocalModel(false));
        operator.register(restores.reconciler(), overrider -> {
            RestoreModule.configure(overrider);
            overrider.settingNamespace(namespace.name());
        });
        operator.start();
    }

    @AfterEach
    void stop() {
        operator.stop();
        restores.close();
        etcd.close();
    }

    @Test
    void completesAndCanBeDeleted() {
        fixture.create(SingleMemberFixture.RESTORE, "30m", false);

        awaitStatus("it to complete", status -> {
            fixture.simulate();
            return status.phase() == RestorePhase.COMPLETED;
        });
        assertThat(fixture.restore().getMetadata().getFinalizers()).containsExactly(MetadataKeys.RESTORE_FINALIZER);
        assertThat(fixture.status().token()).endsWith("-" + SingleMemberFixture.SET);
        assertThat(fixture.lock()).isEmpty();

        fixture.installed().admin().resource(fixture.restore()).delete();
        Await.until(
                "it to be gone",
                SOON,
                () -> fixture.found(SingleMemberFixture.RESTORE).isEmpty());
    }

    @Test
    void deletionWaitsUntilStagedCopyIsRemoved() {
        fixture.runsOnNodeWithClaim(false).create(SingleMemberFixture.RESTORE, "30m", false);
        Await.until("a staging pod", SOON, () -> fixture.node().tasks().contains("Stage --ticket-dir"));

        fixture.installed().admin().resource(fixture.restore()).delete();

        Await.until("its removal", SOON, () -> fixture.node().tasks().contains("Unstage --staged-dir"));
        assertThat(fixture.found(SingleMemberFixture.RESTORE)).isPresent();
        Await.until("it to be gone", SOON, () -> {
            fixture.node().runsTrials();
            return fixture.found(SingleMemberFixture.RESTORE).isEmpty();
        });
        assertThat(fixture.node().trials()).isEmpty();
    }

    @Test
    void writesNothingInADryRun() {
        String pod = fixture.pod().orElseThrow().getMetadata().getResourceVersion();
        String set = fixture.setVersion();

        fixture.create(SingleMemberFixture.RESTORE, "30m", true);

        EtcdRestoreStatus status = awaitStatus("it to be over", one -> Boolean.TRUE.equals(one.terminal()));
        assertThat(status.phase()).isEqualTo(RestorePhase.COMPLETED);
        assertThat(status.conditions().getFirst().reason()).isEqualTo(Reason.DRY_RUN_CLEAR.toString());
        assertThat(status.token()).isNull();
        assertThat(fixture.pod().orElseThrow().getMetadata().getResourceVersion())
                .isEqualTo(pod);
        assertThat(fixture.setVersion()).isEqualTo(set);
        assertThat(fixture.injection()).isEmpty();
        assertThat(fixture.ticket()).isEmpty();
    }

    @Test
    void refusesWithAllObstacles() {
        verdict.set(restore -> new PreflightResult.Refused(new PreflightReport(
                null,
                false,
                List.of(
                        new PreflightReport.Obstacle("TargetNotEmpty", null, "there is data", null, null),
                        new PreflightReport.Obstacle("LoginNeeded", null, "there is a login", null, null)),
                List.of(),
                List.of(),
                null)));

        fixture.create(SingleMemberFixture.RESTORE, "30m", false);

        EtcdRestoreStatus status = awaitStatus("it to be over", one -> Boolean.TRUE.equals(one.terminal()));
        assertThat(status.phase()).isEqualTo(RestorePhase.REFUSED);
        assertThat(status.message()).isEqualTo("nothing was touched; there is data; there is a login");
        assertThat(status.conditions().getFirst().reason()).isEqualTo("TargetNotEmpty");
        assertThat(fixture.lock()).isEmpty();
    }

    @Test
    void reportsWhatItWaitsFor() {
        verdict.set(
                restore -> new PreflightResult.Waiting(Reason.TARGET_BUSY, "another one holds it", OptionalInt.of(1)));

        fixture.create(SingleMemberFixture.RESTORE, "30m", false);

        EtcdRestoreStatus status = awaitStatus("it to wait", one -> one.phase() == RestorePhase.WAITING);
        assertThat(status.queuePosition()).isEqualTo(1);
        assertThat(status.message()).isEqualTo("another one holds it");
        fixture.installed().admin().resource(fixture.restore()).delete();
        Await.until(
                "it to be gone",
                SOON,
                () -> fixture.found(SingleMemberFixture.RESTORE).isEmpty());
    }

    private PreflightResult clear(EtcdRestore restore) {
        return new PreflightResult.Clear(
                new PreflightReport(
                        null,
                        true,
                        List.of(),
                        List.of(),
                        List.of(new PodRole(SingleMemberFixture.POD, Role.MEMBER)),
                        null),
                new ChosenSnapshot(
                        new StoredObjectReport("d", "ns/etcd/b.db", null, 1024, "0".repeat(64), null, null, null, null),
                        fixture.snapshot(),
                        Optional.empty(),
                        Optional.empty(),
                        0,
                        OptionalLong.empty(),
                        Optional.empty(),
                        OptionalLong.empty(),
                        List.of(),
                        Optional.empty()),
                fixture.observe(restore));
    }

    private EtcdRestoreStatus awaitStatus(String what, Function<EtcdRestoreStatus, Boolean> condition) {
        Await.pollSlowly(
                what,
                SOON,
                () -> fixture.found(SingleMemberFixture.RESTORE)
                        .flatMap(restore -> Optional.ofNullable(restore.getStatus()))
                        .map(condition)
                        .orElse(false),
                () -> "; last seen: " + fixture.restore().getStatus());
        return fixture.status();
    }
}
