package dev.rekindle.e2e.peer;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Upstream's customized-controller branch: bare pods with working TLS, each with a claim that is deleted with the
 * cluster. Member 0 always starts as a new single-member cluster. On an empty volume it becomes one, and the operator
 * trusts it.
 */
final class BarePodLayout implements Layout {
    private static final String HASH = "operator.etcd.io/spec-hash";
    private static final String SERVER_FILES = "/etc/etcd-certs/server";
    private static final String PEER_FILES = "/etc/etcd-certs/peer";

    private final KubernetesClient client;

    BarePodLayout(KubernetesClient client) {
        this.client = client;
    }

    @Override
    public Names names(EtcdCluster cluster) {
        return Names.of(cluster, cluster.getSpec().tls() == null ? "http" : "https");
    }

    @Override
    public List<Integer> ordinals(EtcdCluster cluster) {
        String prefix = cluster.getMetadata().getName() + "-";
        return client
                .pods()
                .inNamespace(cluster.getMetadata().getNamespace())
                .withLabels(names(cluster).labels())
                .list()
                .getItems()
                .stream()
                .filter(pod -> isOwned(pod, cluster))
                .map(pod -> Integer.valueOf(pod.getMetadata().getName().substring(prefix.length())))
                .sorted()
                .toList();
    }

    @Override
    public void bootstrap(EtcdCluster cluster) {
        run(cluster, 0);
    }

    /** Does nothing: upstream records the spec hash but never compares it. */
    @Override
    public void resetSpec(EtcdCluster cluster, List<Integer> ordinals) {}

    @Override
    public void scaleOut(EtcdCluster cluster, List<Integer> ordinals) {
        run(
                cluster,
                Stream.iterate(0, ordinal -> ordinal + 1)
                        .filter(ordinal -> !ordinals.contains(ordinal))
                        .findFirst()
                        .orElseThrow());
    }

    @Override
    public void scaleIn(EtcdCluster cluster, List<Integer> ordinals) {
        client.pods()
                .inNamespace(cluster.getMetadata().getNamespace())
                .withName(names(cluster).pod(ordinals.getLast()))
                .delete();
    }

    @Override
    public Boolean publishesNotReady() {
        return true;
    }

    @Override
    public OnUnreachable onUnreachable() {
        return OnUnreachable.IS_REPORTED;
    }

    private static boolean isOwned(Pod pod, EtcdCluster cluster) {
        return pod.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> owner.getUid().equals(cluster.getMetadata().getUid()));
    }

    private void run(EtcdCluster cluster, int ordinal) {
        Names names = names(cluster);
        EtcdClusterSpec.Storage storage = cluster.getSpec().storageSpec();
        if (storage != null
                && client.persistentVolumeClaims()
                                .inNamespace(names.namespace())
                                .withName(names.claim(ordinal))
                                .get()
                        == null) {
            client.resource(new PersistentVolumeClaimBuilder()
                            .withMetadata(Names.owned(cluster, names.claim(ordinal)))
                            .withSpec(Volumes.claim(storage))
                            .build())
                    .create();
        }
        client.resource(pod(cluster, cluster, ordinal, ordinal == 0 ? "new" : "existing", ordinal + 1))
                .create();
    }

    /** Builds a pod whose initial cluster has this state and this many members. */
    static Pod pod(EtcdCluster cluster, HasMetadata owner, int ordinal, String state, int members) {
        Names names = Names.of(cluster, cluster.getSpec().tls() == null ? "http" : "https");
        EtcdClusterSpec spec = cluster.getSpec();
        ObjectMeta metadata = Names.owned(owner, names.pod(ordinal));
        var labels = new TreeMap<>(spec.podLabels());
        labels.putAll(names.labels());
        metadata.setLabels(labels);
        var annotations = new TreeMap<>(spec.podAnnotations());
        annotations.put(HASH, SpecHash.of(spec));
        metadata.setAnnotations(annotations);
        return new PodBuilder()
                .withMetadata(metadata)
                .withSpec(podSpec(spec, names, ordinal, state, members))
                .build();
    }

    private static PodSpec podSpec(EtcdClusterSpec spec, Names names, int ordinal, String state, int members) {
        ContainerBuilder etcd = EtcdContainer.of(spec, arguments(spec, names))
                .addToEnv(
                        EtcdContainer.value("ETCD_INITIAL_CLUSTER_STATE", state),
                        EtcdContainer.value("ETCD_INITIAL_CLUSTER", names.initialCluster(members)),
                        EtcdContainer.value("ETCD_DATA_DIR", EtcdContainer.DATA_DIRECTORY));
        var pod = new PodSpecBuilder().withHostname(names.pod(ordinal)).withSubdomain(names.cluster());
        if (spec.storageSpec() != null) {
            etcd.addNewVolumeMount()
                    .withName(EtcdContainer.DATA_VOLUME)
                    .withMountPath(EtcdContainer.DATA_DIRECTORY)
                    .endVolumeMount();
            pod.addNewVolume()
                    .withName(EtcdContainer.DATA_VOLUME)
                    .withNewPersistentVolumeClaim(names.claim(ordinal), false)
                    .endVolume();
        }
        if (spec.tls() != null) {
            mountSecret(pod, etcd, "server-secret", names.serverSecret(), SERVER_FILES);
            mountSecret(pod, etcd, "peer-secret", names.peerSecret(), PEER_FILES);
        }
        return pod.withContainers(etcd.build()).build();
    }

    private static List<String> arguments(EtcdClusterSpec spec, Names names) {
        var arguments = new ArrayList<>(EtcdContainer.arguments(names));
        if (spec.tls() != null) {
            arguments.addAll(List.of(
                    "--cert-file=" + SERVER_FILES + "/tls.crt",
                    "--key-file=" + SERVER_FILES + "/tls.key",
                    "--trusted-ca-file=" + SERVER_FILES + "/ca.crt",
                    "--client-cert-auth=true",
                    "--peer-cert-file=" + PEER_FILES + "/tls.crt",
                    "--peer-key-file=" + PEER_FILES + "/tls.key",
                    "--peer-trusted-ca-file=" + PEER_FILES + "/ca.crt",
                    "--peer-client-cert-auth=true"));
        }
        return arguments;
    }

    private static void mountSecret(
            PodSpecBuilder pod, ContainerBuilder etcd, String volume, String secret, String path) {
        pod.addNewVolume()
                .withName(volume)
                .withNewSecret()
                .withSecretName(secret)
                .endSecret()
                .endVolume();
        etcd.addNewVolumeMount()
                .withName(volume)
                .withMountPath(path)
                .withReadOnly(true)
                .endVolumeMount();
    }
}
