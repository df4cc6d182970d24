package dev.rekindle.controller.restore.run;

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
import dev.rekindle.backup.etcd.ConnectionOptions;
import dev.rekindle.backup.etcd.Endpoint;
import dev.rekindle.backup.etcd.EtcdConnection;
import dev.rekindle.backup.etcd.EtcdException;
import dev.rekindle.controller.restore.run.TrialStep.TrialLimits;
import dev.rekindle.controller.restore.source.SnapshotSources.IssuedTicket;
import dev.rekindle.controller.restore.target.TargetFacts;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.status.ProblemException;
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
 * Runs a real controller against an {@link OwnedScene}, alternating with the simulation. No data is restored: etcd runs
 * throughout, and the snapshot report describes the first member's data.
 */
final class PlayedRestore implements AutoCloseable {
    private static final Duration SOON = Duration.ofMinutes(3);

    private final OwnedScene scene;
    private final PodWatches watches;
    private Clock clock = Clock.systemUTC();

    /** Starts after the preflight. */
    PlayedRestore(OwnedScene scene) throws ProblemException {
        pin(scene);
        this.scene = scene;
        this.watches = new PodWatches(scene.installed().controller(), (where, name) -> {});
    }

    void toItsEnd() {
        until("it to be over", () -> Boolean.TRUE.equals(status().terminal()));
    }

    /** Runs until the status message has a command. */
    PastedCommand toACommand() {
        until("a command", () -> PastedCommand.of(status()).isPresent());
        return PastedCommand.of(status()).orElseThrow();
    }

    /** Runs a freshly started controller until the condition holds. */
    void until(String what, BooleanSupplier condition) {
        Restoration controller = controller();
        Await.until(
                what,
                SOON,
                () -> {
                    try {
                        controller.advance(restore());
                    } catch (InterruptedException e) {
                        throw new AssertionError(e);
                    }
                    if (condition.getAsBoolean()) {
                        return true;
                    }
                    scene.othersWork();
                    return condition.getAsBoolean();
                },
                () -> "; last seen: " + status());
    }

    void cancel() {
        resource().patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"cancel\":true}}");
    }

    /** Advances the clock of controllers that start from now on. */
    void timeGoes(Duration time) {
        clock = Clock.offset(clock, time);
    }

    private Resource<EtcdRestore> resource() {
        return scene.installed()
                .admin()
                .resources(EtcdRestore.class)
                .inNamespace(scene.installed().namespace())
                .withName("back");
    }

    /** Creates an EtcdRestore that has passed its preflight, with the roles of the observed target. */
    private static void pin(OwnedScene scene) throws ProblemException {
        InstalledApi installed = scene.installed();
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
                        """.formatted(scene.owner().target()), EtcdRestore.class))
                .inNamespace(installed.namespace())
                .create();
        StatusDraft draft = StatusDraft.of(created, Clock.systemUTC());
        TargetFacts target = new Targets(installed.admin()).observe(created);
        draft.status()
                .preflight(
                        new PreflightReport(null, true, List.of(), List.of(), target.roles(), InjectionWay.ADMISSION));
        draft.pin(
                new StoredObjectReport("d", "ns/ec/some.db", null, 1024, "0".repeat(64), null, null, null, null),
                SetScene.report(scene.cluster().member(0)),
                OwnedScene.TOKEN);
        draft.status()
                .aftermath(new AftermathReport(null, null, null, null, null, 0L, false, List.of(), null, List.of()));
        draft.say(RestorePhase.RESTORING, Reason.RUNNING, "settled");
        new StatusStore(installed.controller()).write(created, draft);
    }

    private Restoration controller() {
        KubernetesClient client = scene.installed().controller();
        return new Restoration(
                new Targets(scene.installed().admin())::observe,
                client,
                Optional.empty(),
                (restore, life) -> new IssuedTicket(new TreeMap<>(Map.of("url", "https://store/x")), life),
                new OwnEtcd(),
                watches,
                TrialLimits.USUAL,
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
        assertThat(pods).allMatch(pod -> scene.volume(pod).hasOldData());
    }

    /** Maps each pod to the member with its ordinal. */
    private final class OwnEtcd implements MemberEtcd {
        @Override
        public <T> T ask(EtcdRestore restore, TargetFacts target, Pod pod, Question<T> question) throws EtcdException {
            String url = scene.cluster()
                    .member(OwnedScene.names().indexOf(pod.getMetadata().getName()))
                    .clientUrl();
            try (EtcdConnection connection =
                    EtcdConnection.open(Endpoint.parse(url, Endpoint.Scheme.HTTP), ConnectionOptions.DEFAULTS)) {
                return question.ask(connection);
            }
        }
    }

    @Override
    public void close() {
        watches.close();
    }
}
