package dev.rekindle.controller.restore.steps;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.api.restore.AftermathReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.InjectionWay;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.Role;
import dev.rekindle.controller.restore.injection.LocalizeContainer.LocalizeImages;
import dev.rekindle.controller.restore.machine.RestoreStateMachine;
import dev.rekindle.controller.restore.source.IssuedTicket;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.MemberConnector;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.restore.target.Targets.RestoreLock;
import dev.rekindle.controller.restore.trial.TrialStep.TrialTimeouts;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.testing.EtcdCluster;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodFluent;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * An OrderedReady StatefulSet of three whose readiness needs a quorum. Its controller and the kubelet are simulated
 * step by step. No data is restored: a real etcd cluster runs throughout, and the snapshot report describes its data.
 */
final class OrderedReadyFixture {
    static final String SET = "etcd";
    static final String RESTORE = "back";
    static final String TOKEN = "7f3k2m9q-etcd";

    private static final int QUORUM = 2;
    private static final String STATEFUL_SET = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: etcd}
            spec:
              replicas: 3
              serviceName: etcd
              selector: {matchLabels: {app: etcd}}
              template:
                metadata: {labels: {app: etcd}}
                spec:
                  containers:
                  - name: etcd
                    image: gcr.io/etcd-development/etcd:v3.6.16
                    command: [/usr/local/bin/etcd, --name=$(POD), --data-dir=/var/lib/etcd/data]
                    env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
                    readinessProbe: {httpGet: {path: /health, port: 2379}}
                    volumeMounts: [{name: data, mountPath: /var/lib/etcd}]
                  volumes: [{name: data, emptyDir: {}}]
            """;

    private final InstalledApi installed;
    private final EtcdCluster cluster;
    private final List<String> createdPods = new ArrayList<>();
    private Kubelet kubelet = Kubelet.RESTORES;
    private int minRunning = 3;
    private Optional<LocalizeImages> images = Optional.empty();

    /** What the init containers report. */
    enum Kubelet {
        /** Restore and rollback succeed. */
        RESTORES,
        /** The restore reports a wrong cluster ID; the rollback succeeds. */
        RESTORES_BAD_DATA,
        /** The snapshot is bad; the rollback succeeds. */
        REFUSES_SNAPSHOT,
        /** The restore reports a wrong cluster ID; the first pod's rollback fails. */
        FAILS_ROLLBACK,
        /** The pods stay unscheduled. */
        WAITS
    }

    OrderedReadyFixture(InstalledApi installed, EtcdCluster cluster) {
        this.installed = installed;
        this.cluster = cluster;
        installed
                .admin()
                .resource(STATEFUL_SET)
                .inNamespace(installed.namespace())
                .create();
        IntStream.range(0, 3).forEach(this::createPod);
        pods().forEach(this::runs);
        createdPods.clear();
    }

    /** Places the members on {@code node-0} to {@code node-2} and configures the images for trial pods. */
    OrderedReadyFixture runsOnNodes() {
        images = InstalledApi.IMAGES;
        for (int ordinal = 0; ordinal < 3; ordinal++) {
            installed.admin().resource(pod(ordinal).orElseThrow()).delete();
            runs(installed
                    .admin()
                    .resource(new PodBuilder(SingleMemberFixture.podOf(set(), SET + "-" + ordinal))
                            .editSpec()
                            .withNodeName("node-" + ordinal)
                            .endSpec()
                            .build())
                    .create());
        }
        return this;
    }

    OrderedReadyFixture kubelet(Kubelet does) {
        kubelet = does;
        return this;
    }

    /** Lists all pods created so far, in order: {@code etcd-0 injected bare}, {@code etcd-2 plain probed}. */
    List<String> createdPods() {
        return List.copyOf(createdPods);
    }

    /** Returns the lowest number of running pods since the last call. */
    int minRunning() {
        int found = minRunning;
        minRunning = 3;
        return found;
    }

    /** Advances only the first pod that is missing or not ready. */
    void simulate() {
        List<Pod> running =
                pods().stream().filter(OrderedReadyFixture::isRunning).toList();
        minRunning = Math.min(minRunning, running.size());
        for (int ordinal = 0; ordinal < 3; ordinal++) {
            Optional<Pod> pod = pod(ordinal);
            if (pod.isEmpty()) {
                createPod(ordinal);
                return;
            }
            if (!isRunning(pod.get())) {
                work(pod.get());
                return;
            }
            if (probed(pod.get()) && running.size() < QUORUM) {
                return;
            }
        }
    }

    private void work(Pod pod) {
        if (!InjectedPod.hasToken(pod, TOKEN)) {
            runs(pod);
        } else if (InjectedPod.isRollbackPod(pod, TOKEN)) {
            if (kubelet == Kubelet.FAILS_ROLLBACK) {
                ends(pod, 30, "{\"reason\":\"TargetNotEmpty\",\"message\":\"had no member before the restore\"}");
            } else {
                ends(pod, 0, "{\"reason\":\"RolledBack\",\"message\":\"as it was\"}");
            }
        } else {
            switch (kubelet) {
                case WAITS -> {}
                case RESTORES -> ends(pod, 0, restored(clusterId()));
                case RESTORES_BAD_DATA, FAILS_ROLLBACK -> ends(pod, 0, restored("1"));
                case REFUSES_SNAPSHOT ->
                    ends(pod, 20, "{\"reason\":\"HashKvMismatch\",\"message\":\"the keys differ\"}");
            }
        }
    }

    private static String restored(String cluster) {
        return "{\"reason\":\"Restored\",\"message\":\"done\",\"clusterId\":\"%s\",\"archived\":\"/data/archive-x\"}"
                .formatted(cluster);
    }

    private void createPod(int ordinal) {
        Pod pod = installed
                .admin()
                .resource(SingleMemberFixture.podOf(set(), SET + "-" + ordinal))
                .create();
        createdPods.add(pod.getMetadata().getName()
                + (InjectedPod.hasToken(pod, TOKEN) ? " injected" : " plain")
                + (probed(pod) ? " probed" : " bare"));
    }

    private void runs(Pod pod) {
        installed.admin().resource(running(pod).endStatus().build()).updateStatus();
    }

    private void ends(Pod pod, int exitCode, String message) {
        var status = exitCode == 0 ? running(pod) : new PodBuilder(pod).withNewStatus();
        installed
                .admin()
                .resource(status.addNewInitContainerStatus()
                        .withName(InjectedPod.LOCALIZE)
                        .withImage("any")
                        .withImageID("any")
                        .withReady(exitCode == 0)
                        .withRestartCount(0)
                        .withNewState()
                        .withNewTerminated()
                        .withExitCode(exitCode)
                        .withMessage(message)
                        .endTerminated()
                        .endState()
                        .endInitContainerStatus()
                        .endStatus()
                        .build())
                .updateStatus();
    }

    private static PodFluent<PodBuilder>.StatusNested<PodBuilder> running(Pod pod) {
        return new PodBuilder(pod).withNewStatus().withPhase("Running").withPodIP("127.0.0.1");
    }

    static boolean isRunning(Pod pod) {
        return pod.getStatus() != null && pod.getStatus().getPodIP() != null;
    }

    static boolean probed(Pod pod) {
        return pod.getSpec().getContainers().getFirst().getReadinessProbe() != null;
    }

    List<Pod> pods() {
        return IntStream.range(0, 3)
                .mapToObj(this::pod)
                .flatMap(Optional::stream)
                .toList();
    }

    Optional<Pod> pod(int ordinal) {
        return Optional.ofNullable(installed
                .admin()
                .pods()
                .inNamespace(installed.namespace())
                .withName(SET + "-" + ordinal)
                .get());
    }

    /** Creates an EtcdRestore that has just passed its preflight. */
    EtcdRestore pinned() {
        EtcdRestore created = installed
                .admin()
                .resource(Serialization.unmarshal("""
                        apiVersion: rekindle.dev/v1alpha1
                        kind: EtcdRestore
                        metadata: {name: back}
                        spec:
                          source: {backup: {name: some}}
                          target: {statefulSet: {name: etcd}}
                          existingData: Archive
                        """, EtcdRestore.class))
                .inNamespace(installed.namespace())
                .create();
        RestoreStatusDraft draft = RestoreStatusDraft.of(created, Clock.systemUTC());
        draft.status()
                .preflight(new PreflightReport(
                        null,
                        true,
                        List.of(),
                        List.of(),
                        IntStream.range(0, 3)
                                .mapToObj(ordinal -> new PodRole(SET + "-" + ordinal, Role.MEMBER))
                                .toList(),
                        InjectionWay.ADMISSION));
        draft.pin(
                new StoredObjectReport("d", "ns/etcd/some.db", null, 1024, "0".repeat(64), null, null, null, null),
                SingleMemberFixture.report(cluster.member(0)),
                TOKEN);
        draft.status()
                .aftermath(new AftermathReport(null, null, null, null, null, 0L, false, List.of(), null, List.of()));
        draft.transition(RestorePhase.RESTORING, Reason.RUNNING, "settled");
        return new RestoreStatusStore(installed.controller()).write(created, draft);
    }

    /** Returns a freshly started controller. */
    RestoreStateMachine controller(KubernetesClient client, PodWatches watches) {
        return new RestoreStateMachine(
                new Targets(installed.admin())::observe,
                client,
                images,
                (restore, life) -> new IssuedTicket(new TreeMap<>(Map.of("url", "https://store/x")), life),
                new OwnEtcd(),
                watches,
                new TrialTimeouts(Duration.ofMinutes(1), Duration.ofMinutes(2), Duration.ofMillis(500)),
                Clock.systemUTC());
    }

    InstalledApi installed() {
        return installed;
    }

    EtcdRestore restore() {
        return installed
                .admin()
                .resources(EtcdRestore.class)
                .inNamespace(installed.namespace())
                .withName(RESTORE)
                .get();
    }

    EtcdRestoreStatus status() {
        return Optional.ofNullable(restore().getStatus()).orElseThrow();
    }

    StatefulSet set() {
        return installed
                .admin()
                .apps()
                .statefulSets()
                .inNamespace(installed.namespace())
                .withName(SET)
                .get();
    }

    Optional<String> lock() {
        return Optional.ofNullable(set().getMetadata().getAnnotations()).map(all -> all.get(RestoreLock.ANNOTATION));
    }

    List<RestoreInjection> injections() {
        return installed
                .admin()
                .resources(RestoreInjection.class)
                .inNamespace(installed.namespace())
                .list()
                .getItems();
    }

    String clusterId() {
        return Long.toHexString(cluster.member(0).api().maintenance().status().clusterId());
    }

    /** Maps each pod to the member with its ordinal. */
    private final class OwnEtcd implements MemberConnector {
        @Override
        public <T> T call(EtcdRestore restore, ObservedTarget target, Pod pod, MemberCall<T> question)
                throws EtcdException {
            String name = pod.getMetadata().getName();
            String url = cluster.member(Integer.parseInt(name.substring(name.length() - 1)))
                    .clientUrl();
            try (EtcdConnection connection =
                    EtcdConnection.open(Endpoint.parse(url, Endpoint.Scheme.HTTP), ConnectionOptions.DEFAULTS)) {
                return question.call(connection);
            }
        }
    }
}
