package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.AftermathReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.InjectionWay;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.controller.restore.machine.RestoreStateMachine;
import dev.rekindle.controller.restore.source.IssuedTicket;
import dev.rekindle.controller.restore.state.MemberConnector;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.restore.trial.TrialStep.TrialTimeouts;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.testing.Await;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Runs a real controller against an {@link OwnerFixture}, alternating with the simulation. No data is restored: etcd runs
 * throughout, and the snapshot report describes the first member's data.
 */
final class SimulatedRestore implements AutoCloseable {
    private static final Duration SOON = Duration.ofMinutes(3);

    private final OwnerFixture fixture;
    private final PodWatches watches;
    private Clock clock = Clock.systemUTC();

    /** Starts after the preflight. */
    SimulatedRestore(OwnerFixture fixture) throws ProblemException {
        pin(fixture);
        this.fixture = fixture;
        this.watches = new PodWatches(fixture.installed().controller(), (where, name) -> {});
    }

    void runToEnd() {
        until("it to be over", () -> Boolean.TRUE.equals(status().terminal()));
    }

    /** Runs until the status message has a command. */
    PastedCommand runUntilCommand() {
        until("a command", () -> PastedCommand.of(status()).isPresent());
        return PastedCommand.of(status()).orElseThrow();
    }

    /** Runs a freshly started controller until the condition holds. */
    void until(String what, BooleanSupplier condition) {
        RestoreStateMachine controller = controller();
        Await.until(
                what,
                SOON,
                () -> {
                    try {
                        EtcdRestore restore = restore();
                        if (RestoreStatusStore.isTerminal(restore)) {
                            controller.reconcileEnded(restore);
                        } else {
                            controller.advance(restore);
                        }
                    } catch (InterruptedException e) {
                        throw new AssertionError(e);
                    }
                    if (condition.getAsBoolean()) {
                        return true;
                    }
                    fixture.simulate();
                    return condition.getAsBoolean();
                },
                () -> "; last seen: " + status());
    }

    void cancel() {
        request("cancel");
    }

    /** Sets a field of the spec to true. */
    void request(String field) {
        resource().patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"%s\":true}}".formatted(field));
    }

    /** Advances the clock of controllers that start from now on. */
    void advanceClock(Duration time) {
        clock = Clock.offset(clock, time);
    }

    private Resource<EtcdRestore> resource() {
        return fixture.installed()
                .admin()
                .resources(EtcdRestore.class)
                .inNamespace(fixture.installed().namespace())
                .withName("back");
    }

    /** Creates an EtcdRestore that has passed its preflight, with the roles of the observed target. */
    private static void pin(OwnerFixture fixture) throws ProblemException {
        InstalledApi installed = fixture.installed();
        EtcdRestore created = installed
                .admin()
                .resource(Serialization.unmarshal("""
                        apiVersion: rekindle.dev/v1alpha1
                        kind: EtcdRestore
                        metadata: {name: back}
                        spec:
                          source: {backup: {name: some}}
                          target: {%s: {name: ec}}
                          existingData: Archive
                          timeout: 30m
                        """.formatted(fixture.owner().target()), EtcdRestore.class))
                .inNamespace(installed.namespace())
                .create();
        RestoreStatusDraft draft = RestoreStatusDraft.of(created, Clock.systemUTC());
        ObservedTarget target = new Targets(installed.admin()).observe(created);
        draft.status()
                .preflight(
                        new PreflightReport(null, true, List.of(), List.of(), target.roles(), InjectionWay.ADMISSION));
        draft.pin(
                new StoredObjectReport("d", "ns/ec/some.db", null, 1024, "0".repeat(64), null, null, null, null),
                SingleMemberFixture.report(fixture.cluster().member(0)),
                OwnerFixture.TOKEN);
        draft.status()
                .aftermath(new AftermathReport(null, null, null, null, null, 0L, false, List.of(), null, List.of()));
        draft.transition(RestorePhase.RESTORING, Reason.RUNNING, "settled");
        new RestoreStatusStore(installed.controller()).write(created, draft);
    }

    private RestoreStateMachine controller() {
        KubernetesClient client = fixture.installed().controller();
        return new RestoreStateMachine(
                new Targets(fixture.installed().admin())::observe,
                client,
                Optional.empty(),
                (restore, life) -> new IssuedTicket(new TreeMap<>(Map.of("url", "https://store/x")), life),
                new OwnEtcd(),
                watches,
                TrialTimeouts.DEFAULT,
                clock);
    }

    EtcdRestore restore() {
        return resource().get();
    }

    EtcdRestoreStatus status() {
        return Optional.ofNullable(restore().getStatus()).orElseThrow();
    }

    /** Asserts that these members serve their old data again. */
    void assertRolledBack(List<String> pods) {
        assertThat(status().phase()).as("%s", status()).isEqualTo(RestorePhase.ROLLED_BACK);
        assertThat(status().message()).contains("in service again, in cluster ");
        assertThat(status().members())
                .filteredOn(member -> "RolledBack".equals(member.state()))
                .extracting(RestoredMember::pod)
                .containsExactlyElementsOf(pods);
        assertThat(pods).allMatch(pod -> fixture.volume(pod).hasOldData());
    }

    /** Maps each pod to the member with its ordinal. */
    private final class OwnEtcd implements MemberConnector {
        @Override
        public <T> T call(EtcdRestore restore, ObservedTarget target, Pod pod, MemberCall<T> question)
                throws EtcdException {
            String url = fixture.cluster()
                    .member(OwnerFixture.names().indexOf(pod.getMetadata().getName()))
                    .clientUrl();
            try (EtcdConnection connection =
                    EtcdConnection.open(Endpoint.parse(url, Endpoint.Scheme.HTTP), ConnectionOptions.DEFAULTS)) {
                return question.call(connection);
            }
        }
    }

    @Override
    public void close() {
        watches.close();
    }
}
