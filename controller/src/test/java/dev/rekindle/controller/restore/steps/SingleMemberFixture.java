package dev.rekindle.controller.restore.steps;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.internal.PodOwner;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.api.restore.AftermathReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreSpec;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.ForeignCluster;
import dev.rekindle.api.restore.GuardChoice;
import dev.rekindle.api.restore.InjectionWay;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.api.restore.RevisionBump;
import dev.rekindle.api.restore.Role;
import dev.rekindle.api.restore.Rollback;
import dev.rekindle.controller.restore.injection.LocalizeContainer.LocalizeImages;
import dev.rekindle.controller.restore.machine.RestoreStateMachine;
import dev.rekindle.controller.restore.source.IssuedTicket;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.MemberConnector;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.controller.restore.target.DataVolume;
import dev.rekindle.controller.restore.target.EtcdSettings;
import dev.rekindle.controller.restore.target.EtcdStartup;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.restore.target.ObservedTarget.LayoutSource;
import dev.rekindle.controller.restore.target.ObservedTarget.OwnerLayout;
import dev.rekindle.controller.restore.target.ObservedTarget.TargetPresence;
import dev.rekindle.controller.restore.target.Targets.RestoreLock;
import dev.rekindle.controller.restore.target.Targets.TargetReference;
import dev.rekindle.controller.restore.trial.TrialStep.TrialTimeouts;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.KvHash;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A single-member StatefulSet with a simulated StatefulSet controller and kubelet. No data is restored: a real etcd
 * runs throughout, and the snapshot report describes its data. {@code RestoreChainIT} restores real data.
 */
final class SingleMemberFixture {
    static final String SET = "etcd";
    static final String POD = "etcd-0";
    static final String RESTORE = "back";
    static final String TOKEN = "7f3k2m9q-etcd";
    private static final int KEYS = 7;
    private static final EtcdSettings SETTINGS = new EtcdSettings(
            Optional.of("/var/lib/etcd/data"), Optional.empty(), OptionalLong.empty(), false, EtcdStartup.DIRECT);

    private static final Duration SOON = Duration.ofMinutes(1);

    private final InstalledApi installed;
    private final EtcdProcess etcd;
    private final SnapshotReport snapshot;
    private boolean rolls = true;
    private boolean isReady = true;
    private Optional<LocalizeImages> images = InstalledApi.IMAGES;
    private List<DataVolume> volumes = List.of();

    SingleMemberFixture(InstalledApi installed, EtcdProcess etcd) {
        this.installed = installed;
        this.etcd = etcd;
        for (int i = 0; i < KEYS; i++) {
            etcd.api().put("key-" + i, "value");
        }
        this.snapshot = report(etcd);
        installed.admin().resource(set()).inNamespace(installed.namespace()).create();
        ownerCreatesPod();
    }

    /** Describes this etcd's data as a manifest would. */
    static SnapshotReport report(EtcdProcess etcd) {
        long revision = etcd.api().revision();
        KvHash hash = etcd.api().maintenance().hashKv(revision);
        return new SnapshotReport(
                1024,
                "0".repeat(64),
                revision,
                hash.compactRevision(),
                "%08x".formatted(hash.hash()),
                null,
                KEYS,
                etcd.api().count("", 0),
                0L,
                null,
                null,
                false,
                List.of());
    }

    /** Places the member on a ready node. Later pods have no node, so their deletion is immediate. */
    SingleMemberFixture runsOnNode() {
        return runsOnNode(podOf(set(), POD));
    }

    /**
     * Also puts the data on the claim {@code data-etcd-0}.
     *
     * @param exclusive whether only one pod at a time can use the claim
     */
    SingleMemberFixture runsOnNodeWithClaim(boolean exclusive) {
        return runsOnNodeWithClaim(exclusive, _ -> {});
    }

    SingleMemberFixture runsOnNodeWithClaim(boolean exclusive, Consumer<PodSpec> change) {
        String claim = "data-" + POD;
        volumes = List.of(new DataVolume(POD, Optional.of(claim), true, false, OptionalLong.empty(), exclusive));
        Pod member = new PodBuilder(podOf(set(), POD))
                .editSpec()
                .editFirstContainer()
                .addNewVolumeMount()
                .withName("data")
                .withMountPath("/var/lib/etcd")
                .endVolumeMount()
                .endContainer()
                .addNewVolume()
                .withName("data")
                .withNewPersistentVolumeClaim(claim, false)
                .endVolume()
                .endSpec()
                .build();
        change.accept(member.getSpec());
        return runsOnNode(member);
    }

    private SingleMemberFixture runsOnNode(Pod member) {
        installed.admin().resource(pod().orElseThrow()).delete();
        installed
                .admin()
                .resource(new PodBuilder(member)
                        .editSpec()
                        .withNodeName(SimulatedNode.NAME)
                        .endSpec()
                        .build())
                .create();
        pod().ifPresent(pod -> writeStatus(running(pod)));
        return this;
    }

    SingleMemberFixture images(Optional<LocalizeImages> named) {
        images = named;
        return this;
    }

    SimulatedNode node() {
        return new SimulatedNode(installed.admin(), installed.namespace());
    }

    /** Lets the probe of restored pods fail. */
    void neverReady() {
        isReady = false;
    }

    /** Sets whether the StatefulSet controller replaces outdated pods. */
    void rolls(boolean does) {
        rolls = does;
    }

    InstalledApi installed() {
        return installed;
    }

    /** Creates an EtcdRestore without a status. */
    EtcdRestore create(String name, String timeout, boolean dryRun) {
        return create(name, timeout, dryRun, null);
    }

    private EtcdRestore create(String name, String timeout, boolean dryRun, @Nullable Rollback rollback) {
        var restore = new EtcdRestore();
        restore.setMetadata(new ObjectMetaBuilder()
                .withName(name)
                .withNamespace(installed.namespace())
                .build());
        restore.setSpec(new EtcdRestoreSpec(
                new RestoreSource(new RestoreSource.BackupReference("some", null), null, null),
                new RestoreTarget(null, new RestoreTarget.StatefulSetTarget(SET, "etcd"), null, List.of(), null, null),
                ExistingData.ARCHIVE,
                rollback,
                new RevisionBump(RevisionBump.Mode.AUTO, null),
                ForeignCluster.REFUSE,
                GuardChoice.AUTO,
                dryRun,
                false,
                timeout));
        return installed.admin().resource(restore).create();
    }

    /** Creates an EtcdRestore that has passed its preflight. */
    EtcdRestore pinned(String name, String token, String timeout) {
        return pinned(create(name, timeout, false), token);
    }

    /** Adds these fields, in YAML, to the spec. */
    EtcdRestore pinnedWith(String fields) {
        return pinned(
                installed
                        .admin()
                        .resource(Serialization.unmarshal(
                                """
                metadata: {name: %s, namespace: %s}
                spec: {source: {backup: {name: some}}, target: {statefulSet: {name: %s}}, existingData: Archive, %s}
                """.formatted(RESTORE, installed.namespace(), SET, fields), EtcdRestore.class))
                        .create(),
                TOKEN);
    }

    EtcdRestore pinnedWithoutRollback() {
        return pinned(create(RESTORE, "30m", false, Rollback.NEVER), TOKEN);
    }

    private EtcdRestore pinned(EtcdRestore created, String token) {
        return pinned(created, token, InjectionWay.ADMISSION);
    }

    private EtcdRestore pinned(EtcdRestore created, String token, InjectionWay injectionMethod) {
        RestoreStatusDraft draft = RestoreStatusDraft.of(created, Clock.systemUTC());
        draft.status()
                .preflight(new PreflightReport(
                        null, true, List.of(), List.of(), List.of(new PodRole(POD, Role.MEMBER)), injectionMethod));
        draft.pin(
                new StoredObjectReport("d", "ns/etcd/some.db", null, 1024, "0".repeat(64), null, null, null, null),
                snapshot,
                token);
        draft.status()
                .aftermath(new AftermathReport(null, null, null, null, null, 0L, false, List.of(), null, List.of()));
        draft.transition(RestorePhase.RESTORING, Reason.RUNNING, "settled");
        return new RestoreStatusStore(installed.controller()).write(created, draft);
    }

    EtcdRestore pinnedByTemplate() {
        return pinned(create(RESTORE, "30m", false), TOKEN, InjectionWay.TEMPLATE);
    }

    EtcdRestore pinned() {
        return pinned(RESTORE, TOKEN, "30m");
    }

    /** Returns a freshly started controller. */
    RestoreStateMachine controller(KubernetesClient client, PodWatches watches) {
        return controller(client, watches, Clock.systemUTC());
    }

    RestoreStateMachine controller(KubernetesClient client, PodWatches watches, Clock clock) {
        return new RestoreStateMachine(
                this::observe,
                client,
                images,
                (restore, life) -> new IssuedTicket(new TreeMap<>(Map.of("url", "https://store/x")), life),
                new ThisEtcd(),
                watches,
                TrialTimeouts.DEFAULT,
                clock);
    }

    /** Lets the owner create its pod and the kubelet run trial, injected and plain pods. */
    void simulate() {
        node().endsDeletedPods();
        node().runsTrials();
        ownerCreatesPod();
        kubeletRunsPlain();
        kubeletRuns(0, """
                {"event":"end","reason":"Restored","message":"restored","memberId":"8e9e05c52164694d","clusterId":"%s","archived":"/var/lib/etcd/.rekindle/archive-x","elapsedMs":7}\
                """.formatted(clusterId()));
    }

    /** Like {@link #simulate}, but the restored data fails verification and a rollback finds the old data. */
    void simulateWithBadData() {
        ownerCreatesPod();
        kubeletRunsPlain();
        if (pod().filter(pod -> InjectedPod.isRollbackPod(pod, TOKEN)).isPresent()) {
            kubeletRuns(0, "{\"event\":\"end\",\"reason\":\"RolledBack\",\"message\":\"kept in /data/rolled-back-x\"}");
        } else {
            kubeletRuns(0, """
                    {"event":"end","reason":"Restored","message":"restored","memberId":"1","clusterId":"1","archived":"/data/archive-x"}\
                    """);
        }
    }

    /** Creates a missing pod or replaces an outdated one, as the StatefulSet controller does. */
    void ownerCreatesPod() {
        pod().filter(pod -> !matchesTemplate(pod))
                .ifPresent(pod -> installed.admin().resource(pod).delete());
        Await.until("the owner's pod to be taken", SOON, () -> pod().isPresent() || isAdmitted(podOf(set(), POD)));
    }

    /** The gate may briefly keep rejecting the pod after an injection is deleted. */
    private boolean isAdmitted(Pod pod) {
        try {
            installed.admin().resource(pod).create();
            return true;
        } catch (KubernetesClientException refused) {
            return false;
        }
    }

    private void kubeletRunsPlain() {
        pod().filter(pod -> !InjectedPod.hasToken(pod, String.valueOf(status().token())))
                .ifPresent(pod -> writeStatus(running(pod)));
    }

    private static Pod running(Pod pod) {
        return new PodBuilder(pod)
                .withNewStatus()
                .withPhase("Running")
                .withPodIP("127.0.0.1")
                .endStatus()
                .build();
    }

    /** Like a kubelet, leaves a concurrent change or deletion to the next call. */
    private void writeStatus(Pod pod) {
        try {
            installed.admin().resource(pod).updateStatus();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND && e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }

    /** Matters only for template injection: what admission adds does not make a pod outdated. */
    private boolean matchesTemplate(Pod pod) {
        List<List<String>> templated = arguments(set().getSpec().getTemplate().getSpec());
        return injectionMethod() != InjectionWay.TEMPLATE
                || !rolls
                || arguments(pod.getSpec()).equals(templated);
    }

    private InjectionWay injectionMethod() {
        return found(RESTORE).map(RestoreContext::injectionMethod).orElse(InjectionWay.ADMISSION);
    }

    private static List<List<String>> arguments(PodSpec spec) {
        return spec.getInitContainers().stream().map(Container::getArgs).toList();
    }

    /** Reports this result for the pod's init container. */
    void kubeletRuns(int exitCode, String message) {
        pod().filter(pod -> InjectedPod.hasToken(pod, String.valueOf(status().token())))
                .ifPresent(pod -> writeStatus(new PodBuilder(pod)
                        .withNewStatus()
                        .withPhase("Running")
                        .withPodIP("127.0.0.1")
                        .addNewCondition()
                        .withType("Ready")
                        .withStatus(isReady ? "True" : "False")
                        .endCondition()
                        .addNewInitContainerStatus()
                        .withName("restore-localize")
                        .withImage("any")
                        .withImageID("any")
                        .withReady(exitCode == 0)
                        .withRestartCount(0)
                        .withNewState()
                        .withNewTerminated()
                        .withExitCode(exitCode)
                        .withMessage(message)
                        .withReason(exitCode == 0 ? "Completed" : "Error")
                        .endTerminated()
                        .endState()
                        .endInitContainerStatus()
                        .endStatus()
                        .build()));
    }

    EtcdRestore restore() {
        return restore(RESTORE);
    }

    EtcdRestore restore(String name) {
        return found(name).orElseThrow();
    }

    Optional<EtcdRestore> found(String name) {
        return Optional.ofNullable(installed
                .admin()
                .resources(EtcdRestore.class)
                .inNamespace(installed.namespace())
                .withName(name)
                .get());
    }

    SnapshotReport snapshot() {
        return snapshot;
    }

    MemberConnector thisEtcd() {
        return new ThisEtcd();
    }

    String setVersion() {
        return set().getMetadata().getResourceVersion();
    }

    EtcdRestoreStatus status() {
        return Optional.ofNullable(restore().getStatus()).orElseThrow();
    }

    Optional<Pod> pod() {
        return Optional.ofNullable(installed
                .admin()
                .pods()
                .inNamespace(installed.namespace())
                .withName(POD)
                .get());
    }

    Optional<String> lock() {
        return Optional.ofNullable(set().getMetadata().getAnnotations()).map(all -> all.get(RestoreLock.ANNOTATION));
    }

    Optional<RestoreInjection> injection() {
        return Optional.ofNullable(installed
                .admin()
                .resources(RestoreInjection.class)
                .inNamespace(installed.namespace())
                .withName(RESTORE)
                .get());
    }

    Optional<Secret> ticket() {
        return Optional.ofNullable(installed
                .admin()
                .secrets()
                .inNamespace(installed.namespace())
                .withName(RESTORE + "-ticket")
                .get());
    }

    String clusterId() {
        return Long.toHexString(etcd.api().maintenance().status().clusterId());
    }

    TargetReference target() {
        return new TargetReference("apps/v1", "StatefulSet", installed.namespace(), SET);
    }

    ObservedTarget observe(EtcdRestore restore) {
        StatefulSet found = set();
        return new ObservedTarget(
                target(),
                Optional.ofNullable(found.getMetadata().getUid()),
                OwnerLayout.PLAIN_STATEFUL_SET,
                LayoutSource.OBSERVED,
                TargetPresence.IN_PLACE,
                new PodOwner("StatefulSet", SET, found.getMetadata().getUid()),
                Optional.of(found),
                "etcd",
                1,
                List.of(POD),
                List.of(new PodRole(POD, Role.MEMBER)),
                podOf(found, POD),
                pod().stream().toList(),
                volumes,
                SETTINGS,
                Optional.empty(),
                lock(),
                List.of());
    }

    StatefulSet set() {
        StatefulSet found = installed
                .admin()
                .apps()
                .statefulSets()
                .inNamespace(installed.namespace())
                .withName(SET)
                .get();
        return found != null
                ? found
                : new StatefulSetBuilder()
                        .withNewMetadata()
                        .withName(SET)
                        .withNamespace(installed.namespace())
                        .endMetadata()
                        .withNewSpec()
                        .withReplicas(1)
                        .withNewSelector()
                        .addToMatchLabels("app", SET)
                        .endSelector()
                        .withNewTemplate()
                        .withNewMetadata()
                        .addToLabels("app", SET)
                        .endMetadata()
                        .withNewSpec()
                        .addNewContainer()
                        .withName("etcd")
                        .withImage("gcr.io/etcd-development/etcd:v3.6.16")
                        .withCommand("/usr/local/bin/etcd", "--data-dir=/var/lib/etcd/data")
                        .endContainer()
                        .endSpec()
                        .endTemplate()
                        .endSpec()
                        .build();
    }

    static Pod podOf(StatefulSet set, String name) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(set.getMetadata().getNamespace())
                .withLabels(set.getSpec().getTemplate().getMetadata().getLabels())
                .addNewOwnerReference()
                .withApiVersion("apps/v1")
                .withKind("StatefulSet")
                .withName(set.getMetadata().getName())
                .withUid(set.getMetadata().getUid())
                .withController(true)
                .endOwnerReference()
                .endMetadata()
                .withSpec(set.getSpec().getTemplate().getSpec())
                .build();
    }

    /** Maps every pod to this etcd. */
    private final class ThisEtcd implements MemberConnector {
        @Override
        public <T> T call(EtcdRestore restore, ObservedTarget target, Pod pod, MemberCall<T> question)
                throws EtcdException {
            try (EtcdConnection connection = EtcdConnection.open(
                    Endpoint.parse(etcd.plan().clientUrl(), Endpoint.Scheme.HTTP), ConnectionOptions.DEFAULTS)) {
                return question.call(connection);
            }
        }
    }
}
