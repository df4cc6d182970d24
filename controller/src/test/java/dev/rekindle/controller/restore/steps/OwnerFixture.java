package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdVersion;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A three-member etcd under any kind of owner. Owner, kubelet and volumes are simulated step by step; the members are a
 * real etcd cluster.
 */
final class OwnerFixture {
    static final String NAME = "ec";
    static final String TOKEN = "7f3k2m9q-ec";
    static final int MEMBERS = 3;

    private static final int QUORUM = 2;

    private final InstalledApi installed;
    private final EtcdCluster cluster;
    private final SimulatedOwner owner;
    private final List<SimulatedVolume> volumes =
            names().stream().map(_ -> new SimulatedVolume()).toList();
    private final List<String> refused = new ArrayList<>();
    private String restoredCluster = "1";
    private String refusing = "";
    private List<String> blocked = List.of();

    OwnerFixture(InstalledApi installed, EtcdCluster cluster, SimulatedOwner owner) {
        this.installed = installed;
        this.cluster = cluster;
        this.owner = owner;
        owner.create(installed.admin(), installed.namespace());
        for (String name : names()) {
            runs(installed.admin().resource(pod(name)).create(), new SimulatedVolume.End(0, ""));
        }
    }

    /** Starts members that all have one key. */
    static EtcdCluster members(EtcdVersion version, Path data) {
        EtcdCluster started = EtcdCluster.start(version, MEMBERS, data);
        started.member(0).api().put("key", "value");
        // Each member is queried later, and a follower may lag. A linearizable read waits until it has caught up.
        assertThat(started.members()).allMatch(member -> member.api().get("key").isPresent());
        return started;
    }

    static List<String> names() {
        return IntStream.range(0, MEMBERS).mapToObj(i -> NAME + "-" + i).toList();
    }

    /** Makes the restored data pass verification. */
    void restoresValidData() {
        restoredCluster =
                Long.toHexString(cluster.member(0).api().maintenance().status().clusterId());
    }

    /** Makes this pod's init container report a damaged snapshot. */
    void refusesToRestore(String pod) {
        refusing = pod;
    }

    /** Prevents the owner from creating these pods, as an exhausted quota would. */
    void ownerCannotCreate(List<String> pods) {
        blocked = pods;
    }

    SimulatedVolume volume(String pod) {
        return volumes.get(names().indexOf(pod));
    }

    /** Returns the API server's rejections of the owner's pods. */
    List<String> refused() {
        return List.copyOf(refused);
    }

    /** Lets the owner create one missing pod and the kubelet run one pending pod. */
    void simulate() {
        List<Pod> pods = pods();
        Optional<Pod> waiting =
                pods.stream().filter(pod -> pod.getStatus().getPodIP() == null).findFirst();
        if (waiting.isPresent()) {
            run(waiting.get());
            return;
        }
        List<String> there =
                pods.stream().map(pod -> pod.getMetadata().getName()).toList();
        names().stream()
                .filter(name -> !there.contains(name) && !blocked.contains(name))
                .findFirst()
                .filter(_ -> switch (owner) {
                    case PLAIN_SET, OPERATOR_SET -> true;
                    case ORDERED_SET -> pods.stream().allMatch(OwnerFixture::isReady);
                    case BARE_PODS -> pods.isEmpty() || hasQuorum(pods);
                })
                .ifPresent(this::ownerCreates);
    }

    /** As etcd-operator sees it: a restored seed is a cluster on its own, while old members need each other. */
    private boolean hasQuorum(List<Pod> pods) {
        List<SimulatedVolume> data =
                pods.stream().map(pod -> volume(pod.getMetadata().getName())).toList();
        return data.stream().anyMatch(SimulatedVolume::isRestored)
                || data.stream().filter(SimulatedVolume::hasOldData).count() >= QUORUM;
    }

    private static boolean isReady(Pod pod) {
        return InjectedPod.status(pod).isEmpty() || InjectedPod.isDone(pod);
    }

    private void ownerCreates(String name) {
        try {
            installed.admin().resource(pod(name)).create();
        } catch (KubernetesClientException e) {
            refused.add(String.valueOf(e.getMessage()));
        }
    }

    private void run(Pod pod) {
        String name = pod.getMetadata().getName();
        if (!InjectedPod.hasToken(pod, TOKEN)) {
            runs(pod, new SimulatedVolume.End(0, ""));
        } else if (name.equals(refusing) && !InjectedPod.isRollbackPod(pod, TOKEN)) {
            runs(pod, new SimulatedVolume.End(20, "{\"reason\":\"HashKvMismatch\",\"message\":\"the keys differ\"}"));
        } else {
            runs(pod, volume(name).localize(pod, restoredCluster));
        }
    }

    private void runs(Pod pod, SimulatedVolume.End end) {
        var status = new PodBuilder(pod).withNewStatus().withPhase("Running").withPodIP("127.0.0.1");
        if (!end.message().isEmpty()) {
            status.addNewInitContainerStatus()
                    .withName(InjectedPod.LOCALIZE)
                    .withImage("any")
                    .withImageID("any")
                    .withReady(end.exitCode() == 0)
                    .withRestartCount(0)
                    .withNewState()
                    .withNewTerminated()
                    .withExitCode(end.exitCode())
                    .withMessage(end.message())
                    .endTerminated()
                    .endState()
                    .endInitContainerStatus();
        }
        installed.admin().resource(status.endStatus().build()).updateStatus();
    }

    private Pod pod(String name) {
        return owner.pod(installed.admin(), installed.namespace(), name);
    }

    List<Pod> pods() {
        return installed
                .admin()
                .pods()
                .inNamespace(installed.namespace())
                .list()
                .getItems();
    }

    InstalledApi installed() {
        return installed;
    }

    EtcdCluster cluster() {
        return cluster;
    }

    SimulatedOwner owner() {
        return owner;
    }
}
