package dev.rekindle.kubectl.operation;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.PodRequest;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.api.restore.RestoreTarget.EtcdClusterTarget;
import dev.rekindle.kubectl.cluster.EtcdRef;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.HttpURLConnection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Creates the pods of an etcd-operator cluster with EtcdMembers, with the user's rights. The operator does not, and the controller may
 * not. Admission adds the restore's init container, as to any other pod.
 */
public final class MemberPods {
    private static final String MEMBER = "EtcdMember";
    private static final String ORDINAL = "operator.etcd.io/member-ordinal";

    private MemberPods() {}

    /** Adds a member's pod to the target if that is such a cluster. The last pod is taken, since only the first would found a cluster. */
    public static RestoreTarget addTo(RestoreTarget target, NamespaceClient namespace) {
        EtcdClusterTarget cluster = target.etcdCluster();
        if (cluster == null) {
            return target;
        }
        return NamespaceClient.ifPermitted(() -> namespace
                        .client()
                        .pods()
                        .inNamespace(namespace.name())
                        .withLabel("app", cluster.name())
                        .list()
                        .getItems())
                .orElse(List.of())
                .stream()
                .filter(pod -> pod.getMetadata().getOwnerReferences().stream()
                        .anyMatch(owner -> owner.getKind().equals(MEMBER) && isMember(owner.getName(), cluster)))
                .max(Comparator.comparing(pod -> pod.getMetadata().getName()))
                .map(pod -> new RestoreTarget(
                        new EtcdClusterTarget(
                                cluster.name(),
                                cluster.mode(),
                                cluster.template(),
                                Serialization.asJson(asSubmitted(pod))),
                        null,
                        null,
                        target.roles(),
                        target.tls(),
                        target.auth()))
                .orElse(target);
    }

    private static boolean isMember(String name, EtcdClusterTarget cluster) {
        return name.matches(Pattern.quote(cluster.name()) + "-[0-9]+");
    }

    private static Pod asSubmitted(Pod pod) {
        ObjectMeta metadata = pod.getMetadata();
        return new PodBuilder()
                .withNewMetadata()
                .withName(metadata.getName())
                .withLabels(metadata.getLabels())
                .withAnnotations(metadata.getAnnotations())
                .endMetadata()
                .withNewSpecLike(pod.getSpec())
                .withNodeName(null)
                .withEphemeralContainers()
                .removeMatchingFromInitContainers(one -> "restore-localize".equals(one.getName()))
                .removeMatchingFromVolumes(one -> "rekindle-ticket".equals(one.getName()))
                .endSpec()
                .build();
    }

    /** Returns the model of the pods that a restore may ask for, as JSON. */
    public static Optional<String> modelOf(HasMetadata resource) {
        return resource instanceof EtcdRestore restore
                ? Optional.ofNullable(restore.getSpec().target().etcdCluster()).map(EtcdClusterTarget::memberPod)
                : Optional.empty();
    }

    /** Does what a restore's status asks for. A user without the rights only watches, and the status keeps asking. */
    static void serve(KubernetesClient client, EtcdRestore restore) {
        EtcdClusterTarget cluster = restore.getSpec().target().etcdCluster();
        PodRequest request =
                restore.getStatus() == null ? null : restore.getStatus().podRequest();
        if (request == null || cluster == null || cluster.memberPod() == null) {
            return;
        }
        var namespace = new NamespaceClient(client, restore.getMetadata().getNamespace());
        Pod sample = Serialization.unmarshal(cluster.memberPod(), Pod.class);
        request.pods().stream()
                .filter(name -> isMember(name, cluster))
                .forEach(name -> create(namespace, sample, name, false));
        String confirmation = request.confirmation();
        if (confirmation != null
                && create(namespace, sample, sample.getMetadata().getName(), true)) {
            var _ = NamespaceClient.ifPermitted(() -> namespace.patch(
                    restore, Map.of("metadata", Map.of("annotations", Map.of(PodRequest.CONFIRMATION, confirmation)))));
        }
    }

    /** Returns whether the pod exists now. The gate rejects it while the restore changes over to its rollback. */
    private static boolean create(NamespaceClient namespace, Pod sample, String name, boolean dryRun) {
        try {
            String member = namespace
                    .client()
                    .raw(EtcdRef.Kind.ETCD_CLUSTER.api() + "/namespaces/" + namespace.name() + "/etcdmembers/" + name);
            if (member == null) {
                return false;
            }
            namespace
                    .client()
                    .resource(of(sample, Serialization.unmarshal(member, GenericKubernetesResource.class)))
                    .dryRun(dryRun)
                    .create();
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT && e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return e.getCode() == HttpURLConnection.HTTP_CONFLICT;
        }
    }

    /** Returns the sample with another member's name, claim and owner. */
    static Pod of(Pod sample, HasMetadata member) {
        String from = sample.getMetadata().getName();
        String name = member.getMetadata().getName();
        Pod pod = new PodBuilder(sample)
                .editMetadata()
                .withName(name)
                .withNamespace(member.getMetadata().getNamespace())
                .withOwnerReferences(new OwnerReferenceBuilder()
                        .withApiVersion(member.getApiVersion())
                        .withKind(MEMBER)
                        .withName(name)
                        .withUid(member.getMetadata().getUid())
                        .withController(true)
                        .build())
                .endMetadata()
                .editSpec()
                .withHostname(name)
                .endSpec()
                .build();
        pod.getMetadata().getLabels().computeIfPresent(ORDINAL, (_, _) -> name.substring(name.lastIndexOf('-') + 1));
        pod.getSpec().getVolumes().stream()
                .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
                .forEach(claim -> claim.setClaimName(
                        claim.getClaimName().replaceFirst(Pattern.quote("-" + from) + "$", "-" + name)));
        // Members that share a claim each have a directory on it.
        pod.getSpec().getContainers().stream()
                .flatMap(container -> container.getVolumeMounts().stream())
                .filter(mount -> from.equals(mount.getSubPath()))
                .forEach(mount -> mount.setSubPath(name));
        return pod;
    }
}
