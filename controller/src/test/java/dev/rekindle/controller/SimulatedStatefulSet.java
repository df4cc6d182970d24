package dev.rekindle.controller;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.restore.steps.SimulatedNode;
import dev.rekindle.testing.EtcdProcess;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A one-member StatefulSet with a simulated controller, kubelet and operator. No data is restored: one real etcd runs
 * throughout, so it must be unchanged since the backup, and the restore needs {@code revisionBump: {mode: None}}.
 * {@link RestoringStatefulSet} restores real data.
 */
final class SimulatedStatefulSet implements AutoCloseable {
    private static final int PAUSE_MILLIS = 50;
    private static final int STEPS_BETWEEN_TRIALS = 10;

    private final KubernetesClient admin;
    private final String namespace;
    private final EtcdProcess etcd;
    private final Owner owner;
    private final AtomicReference<Kubelet> kubelet = new AtomicReference<>(Kubelet.RUNS);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;
    private int steps;

    /** Who the set belongs to. */
    enum Owner {
        NONE,
        /** An EtcdCluster of its name, which a person or a restore makes. */
        OPERATOR
    }

    /** What becomes of pods with our init container. */
    enum Kubelet {
        RUNS,
        /** They wait for a node. */
        WAITS
    }

    private SimulatedStatefulSet(Installation installation, EtcdProcess etcd, Owner owner) {
        this.admin = installation.admin();
        this.namespace = installation.namespace();
        this.etcd = etcd;
        this.owner = owner;
        this.thread = Thread.ofVirtual().name("played " + name()).start(this::simulate);
    }

    /** Names the set after the member: {@code etcd} for {@code etcd-0}. */
    static SimulatedStatefulSet of(Installation installation, EtcdProcess etcd, Owner owner) {
        var set = new SimulatedStatefulSet(installation, etcd, owner);
        if (owner == Owner.NONE) {
            installation.apply(set.template(""));
            installation.await(
                    Pod.class, set.pod(), "running", pod -> pod.getStatus().getPodIP() != null);
        }
        return set;
    }

    String name() {
        return pod().substring(0, pod().length() - 2);
    }

    String pod() {
        return etcd.plan().name();
    }

    /** Changes what the kubelet does. */
    SimulatedStatefulSet kubelet(Kubelet does) {
        kubelet.set(does);
        return this;
    }

    private void simulate() {
        try {
            while (!closed.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                try {
                    step();
                } catch (KubernetesClientException e) {
                    // A real controller also retries after a rejection or conflict.
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void step() {
        if (owner == Owner.OPERATOR) {
            operate();
        }
        if (steps++ % STEPS_BETWEEN_TRIALS == 0) {
            new SimulatedNode(admin, namespace).runsTrials();
        }
        Pod pod = admin.pods().inNamespace(namespace).withName(pod()).get();
        if (pod != null && pod.getMetadata().getDeletionTimestamp() != null) {
            admin.resource(pod).withGracePeriod(0).delete();
            return;
        }
        StatefulSet set = admin.apps()
                .statefulSets()
                .inNamespace(namespace)
                .withName(name())
                .get();
        if (set == null) {
            return;
        }
        if (pod == null) {
            admin.resource(podOf(set)).create();
        } else {
            run(pod);
        }
    }

    private void operate() {
        GenericKubernetesResource cluster = admin.genericKubernetesResources("operator.etcd.io/v1alpha1", "EtcdCluster")
                .inNamespace(namespace)
                .withName(name())
                .get();
        if (cluster != null
                && admin.apps()
                                .statefulSets()
                                .inNamespace(namespace)
                                .withName(name())
                                .get()
                        == null) {
            admin.resource("""
                    apiVersion: v1
                    kind: ConfigMap
                    metadata: {name: %s-state, namespace: %s}
                    data: {ETCD_DATA_DIR: /var/lib/etcd/data, ETCD_INITIAL_CLUSTER: "%s"}
                    """.formatted(name(), namespace, etcd.plan().initialCluster()))
                    .serverSideApply();
            admin.resource(template("""
                    ownerReferences: [{apiVersion: %s, kind: EtcdCluster, name: %s, uid: %s, controller: true}]
                    """.formatted(
                                    cluster.getApiVersion(),
                                    name(),
                                    cluster.getMetadata().getUid())))
                    .create();
        }
    }

    private String template(String metadata) {
        return """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata:
                  name: %1$s
                  namespace: %2$s
                %3$s
                spec:
                  replicas: 1
                  serviceName: %1$s
                  podManagementPolicy: Parallel
                  selector: {matchLabels: {app: %1$s}}
                  template:
                    metadata: {labels: {app: %1$s}}
                    spec:
                      containers:
                      - name: etcd
                        image: gcr.io/etcd-development/etcd:v3.6.16
                        command: [/usr/local/bin/etcd]
                        args: ["--name=%1$s-0", "--data-dir=/var/lib/etcd/data", "--advertise-client-urls=%4$s"]
                        envFrom: [{configMapRef: {name: %1$s-state, optional: true}}]
                        volumeMounts: [{name: data, mountPath: /var/lib/etcd}]
                      volumes: [{name: data, persistentVolumeClaim: {claimName: data-%1$s-0}}]
                """.formatted(name(), namespace, metadata.indent(2).stripTrailing(), etcd.clientUrl());
    }

    static Pod podOf(StatefulSet set) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(set.getMetadata().getName() + "-0")
                .withNamespace(set.getMetadata().getNamespace())
                .withLabels(set.getSpec().getTemplate().getMetadata().getLabels())
                .withOwnerReferences(controlledBy(set))
                .endMetadata()
                .withSpec(set.getSpec().getTemplate().getSpec())
                .editSpec()
                .withNodeName(SimulatedNode.NAME)
                .endSpec()
                .build();
    }

    private static OwnerReference controlledBy(HasMetadata owner) {
        return new OwnerReferenceBuilder()
                .withApiVersion(owner.getApiVersion())
                .withKind(owner.getKind())
                .withName(owner.getMetadata().getName())
                .withUid(owner.getMetadata().getUid())
                .withController(true)
                .build();
    }

    private void run(Pod pod) {
        boolean injected = pod.getSpec().getInitContainers().stream()
                .anyMatch(one -> one.getName().equals("restore-localize"));
        if (!injected) {
            if (pod.getStatus().getPodIP() == null) {
                admin.resource(running(pod)).updateStatus();
            }
            return;
        }
        if (kubelet.get() == Kubelet.WAITS) {
            return;
        }
        Optional<ContainerStatus> init = pod.getStatus().getInitContainerStatuses().stream()
                .filter(one -> one.getName().equals("restore-localize"))
                .findFirst();
        if (init.isEmpty()) {
            admin.resource(with(pod, """
                    {"running": {"startedAt": "%s"}}""".formatted(Instant.now()))).updateStatus();
        } else if (init.get().getState().getRunning() != null && isSeen(pod)) {
            admin.resource(with(running(pod), """
                    {"terminated": {"exitCode": 0, "reason": "Completed", "message": %s}}""".formatted(
                                    admin.getKubernetesSerialization().asJson(end()))))
                    .updateStatus();
        }
    }

    /** Returns whether the restore has reported the running init container. */
    private boolean isSeen(Pod pod) {
        return admin.resources(EtcdRestore.class).inNamespace(namespace).list().getItems().stream()
                .filter(restore ->
                        Workflows.isInjected(pod, restore.getMetadata().getName()))
                .flatMap(restore -> Optional.ofNullable(restore.getStatus()).stream())
                .flatMap(status -> status.members().stream())
                .anyMatch(member ->
                        member.pod().equals(pod.getMetadata().getName()) && "Restoring".equals(member.state()));
    }

    private String end() {
        return "{\"event\":\"end\",\"reason\":\"Restored\",\"message\":\"restored\",\"clusterId\":\"%s\",\"archived\":\"/var/lib/etcd/data/.rekindle/archive-x\",\"elapsedMs\":7}"
                .formatted(Long.toHexString(etcd.api().maintenance().status().clusterId()));
    }

    static Pod running(Pod pod) {
        return new PodBuilder(pod)
                .editOrNewStatus()
                .withPhase("Running")
                .withPodIP("127.0.0.1")
                .endStatus()
                .build();
    }

    private Pod with(Pod pod, String state) {
        var status = admin.getKubernetesSerialization()
                .unmarshal(
                        "{\"name\": \"restore-localize\", \"image\": \"any\", \"imageID\": \"any\", \"ready\": "
                                + state.contains("terminated") + ", \"restartCount\": 0, \"state\": " + state + "}",
                        ContainerStatus.class);
        return new PodBuilder(pod)
                .editOrNewStatus()
                .withInitContainerStatuses(List.of(status))
                .endStatus()
                .build();
    }

    /** Stops the simulation. The objects stay. */
    @Override
    public void close() {
        closed.countDown();
        try {
            thread.join(Duration.ofSeconds(20));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
