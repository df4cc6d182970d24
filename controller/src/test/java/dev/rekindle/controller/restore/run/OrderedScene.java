package dev.rekindle.controller.restore.run;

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
import dev.rekindle.backup.etcd.ConnectionOptions;
import dev.rekindle.backup.etcd.Endpoint;
import dev.rekindle.backup.etcd.EtcdConnection;
import dev.rekindle.backup.etcd.EtcdException;
import dev.rekindle.controller.restore.run.LocalizeContainer.LocalizeImages;
import dev.rekindle.controller.restore.run.TrialStep.TrialLimits;
import dev.rekindle.controller.restore.source.SnapshotSources.IssuedTicket;
import dev.rekindle.controller.restore.target.TargetFacts;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.restore.target.Targets.RestoreLock;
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
final class OrderedScene {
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
    private final List<String> made = new ArrayList<>();
    private Kubelet kubelet = Kubelet.RESTORES;
    private int fewest = 3;
    private Optional<LocalizeImages> images = Optional.empty();

    /** What the init containers report. */
    enum Kubelet {
        /** Restore and rollback succeed. */
        RESTORES,
        /** The restore reports a wrong cluster ID; the rollback succeeds. */
        RESTORES_UNFIT,
        /** The snapshot is bad; the rollback succeeds. */
        REFUSES_SNAPSHOT,
        /** The restore reports a wrong cluster ID; the first pod's rollback fails. */
        REFUSES_WAY_BACK,
        /** The pods stay unscheduled. */
        WAITS
    }

    OrderedScene(InstalledApi installed, EtcdCluster cluster) {
        this.installed = installed;
        this.cluster = cluster;
        installed
                .admin()
                .resource(STATEFUL_SET)
                .inNamespace(installed.namespace())
                .create();
        IntStream.range(0, 3).forEach(this::makePod);
        pods().forEach(this::runs);
        made.clear();
    }

    /** Places the members on {@code node-0} to {@code node-2} and configures the images for trial pods. */
    OrderedScene runsOnNodes() {
        images = InstalledApi.IMAGES;
        for (int ordinal = 0; ordinal < 3; ordinal++) {
            installed.admin().resource(pod(ordinal).orElseThrow()).delete();
            runs(installed
                    .admin()
                    .resource(new PodBuilder(SetScene.podOf(set(), SET + "-" + ordinal))
                            .editSpec()
                            .withNodeName("node-" + ordinal)
                            .endSpec()
                            .build())
                    .create());
        }
        return this;
    }

    OrderedScene kubelet(Kubelet does) {
        kubelet = does;
        return this;
    }

    /** Lists all pods created so far, in order: {@code etcd-0 injected bare}, {@code etcd-2 plain probed}. */
    List<String> made() {
        return List.copyOf(made);
    }

    /** Returns the lowest number of running pods since the last call. */
    int fewest() {
        int found = fewest;
        fewest = 3;
        return found;
    }

    /** Advances only the first pod that is missing or not ready. */
    void othersWork() {
        List<Pod> running = pods().stream().filter(OrderedScene::isRunning).toList();
        fewest = Math.min(fewest, running.size());
        for (int ordinal = 0; ordinal < 3; ordinal++) {
            Optional<Pod> pod = pod(ordinal);
            if (pod.isEmpty()) {
                makePod(ordinal);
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
        if (!InjectedPod.bears(pod, TOKEN)) {
            runs(pod);
        } else if (InjectedPod.isForWayBack(pod, TOKEN)) {
            if (kubelet == Kubelet.REFUSES_WAY_BACK) {
                ends(pod, 30, "{\"reason\":\"TargetNotEmpty\",\"message\":\"had no member before the restore\"}");
            } else {
                ends(pod, 0, "{\"reason\":\"RolledBack\",\"message\":\"as it was\"}");
            }
        } else {
            switch (kubelet) {
                case WAITS -> {}
                case RESTORES -> ends(pod, 0, restored(clusterId()));
                case RESTORES_UNFIT, REFUSES_WAY_BACK -> ends(pod, 0, restored("1"));
                case REFUSES_SNAPSHOT ->
                    ends(pod, 20, "{\"reason\":\"HashKvMismatch\",\"message\":\"the keys differ\"}");
            }
        }
    }

    private static String restored(String cluster) {
        return "{\"reason\":\"Restored\",\"message\":\"done\",\"clusterId\":\"%s\",\"archived\":\"/data/archive-x\"}"
                .formatted(cluster);
    }

    private void makePod(int ordinal) {
        Pod pod = installed
                .admin()
                .resource(SetScene.podOf(set(), SET + "-" + ordinal))
                .create();
        made.add(pod.getMetadata().getName()
                + (InjectedPod.bears(pod, TOKEN) ? " injected" : " plain")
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
        StatusDraft draft = StatusDraft.of(created, Clock.systemUTC());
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
                SetScene.report(cluster.member(0)),
                TOKEN);
        draft.status()
                .aftermath(new AftermathReport(null, null, null, null, null, 0L, false, List.of(), null, List.of()));
        draft.say(RestorePhase.RESTORING, Reason.RUNNING, "settled");
        return new StatusStore(installed.controller()).write(created, draft);
    }

    /** Returns a freshly started controller. */
    Restoration controller(KubernetesClient client, PodWatches watches) {
        return new Restoration(
                new Targets(installed.admin())::observe,
                client,
                images,
                (restore, life) -> new IssuedTicket(new TreeMap<>(Map.of("url", "https://store/x")), life),
                new OwnEtcd(),
                watches,
                new TrialLimits(Duration.ofMinutes(1), Duration.ofMinutes(2), Duration.ofMillis(500)),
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

    List<RestoreInjection> orders() {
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
    private final class OwnEtcd implements MemberEtcd {
        @Override
        public <T> T ask(EtcdRestore restore, TargetFacts target, Pod pod, Question<T> question) throws EtcdException {
            String name = pod.getMetadata().getName();
            String url = cluster.member(Integer.parseInt(name.substring(name.length() - 1)))
                    .clientUrl();
            try (EtcdConnection connection =
                    EtcdConnection.open(Endpoint.parse(url, Endpoint.Scheme.HTTP), ConnectionOptions.DEFAULTS)) {
                return question.ask(connection);
            }
        }
    }
}
