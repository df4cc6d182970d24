package dev.rekindle.controller.restore.target;

import dev.rekindle.api.restore.StatedSettings;
import dev.rekindle.controller.etcd.EtcdContainer;
import dev.rekindle.controller.kube.EtcdClusters;
import dev.rekindle.controller.kube.PodOwners;
import dev.rekindle.controller.restore.target.DataVolume.DataMount;
import dev.rekindle.controller.restore.target.Targets.RestoreLock;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Reads a target and its related objects. It bypasses caches, because restore decisions need the current state. */
final class TargetReader {
    static final String OPERATOR_VERSION = EtcdClusters.API_VERSION;
    static final String ETCD_CLUSTER = EtcdClusters.KIND;

    private static final long SAMPLE_SIZE = 20;

    private final KubernetesClient client;

    TargetReader(KubernetesClient client) {
        this.client = client;
    }

    Optional<GenericKubernetesResource> etcdCluster(String namespace, String name) {
        return Optional.ofNullable(client.genericKubernetesResources(EtcdClusters.CONTEXT)
                .inNamespace(namespace)
                .withName(name)
                .get());
    }

    /** Returns true if the EtcdCluster CRD is installed. */
    boolean servesEtcdClusters(String namespace) {
        return EtcdClusters.areServed(client, namespace);
    }

    boolean servesEtcdMembers() {
        return EtcdClusters.areMembersServed(client);
    }

    /** Returns a few EtcdClusters of this namespace only; none if the CRD is missing. */
    List<GenericKubernetesResource> someEtcdClusters(String namespace) {
        try {
            return client.genericKubernetesResources(EtcdClusters.CONTEXT)
                    .inNamespace(namespace)
                    .list(new ListOptionsBuilder().withLimit(SAMPLE_SIZE).build())
                    .getItems();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return List.of();
            }
            throw e;
        }
    }

    Optional<GenericKubernetesResource> resource(String apiVersion, String kind, String namespace, String name) {
        return PodOwners.read(client, apiVersion, kind, namespace, name);
    }

    /** Returns the EtcdMembers of a cluster of either operator, by name. */
    List<GenericKubernetesResource> membersOf(HasMetadata cluster) {
        return client
                .genericKubernetesResources(
                        PodOwners.resource(cluster.getApiVersion(), PodOwners.ETCD_MEMBER, "etcdmembers", true))
                .inNamespace(cluster.getMetadata().getNamespace())
                .list()
                .getItems()
                .stream()
                .filter(member ->
                        member.hasOwnerReferenceFor(cluster.getMetadata().getUid()))
                .sorted(Comparator.comparing(member -> member.getMetadata().getName()))
                .toList();
    }

    Optional<Deployment> deployment(String namespace, String name) {
        return Optional.ofNullable(client.apps()
                .deployments()
                .inNamespace(namespace)
                .withName(name)
                .get());
    }

    Optional<StatefulSet> statefulSet(String namespace, String name) {
        return Optional.ofNullable(client.apps()
                .statefulSets()
                .inNamespace(namespace)
                .withName(name)
                .get());
    }

    Optional<Pod> pod(String namespace, String name) {
        return Optional.ofNullable(
                client.pods().inNamespace(namespace).withName(name).get());
    }

    List<Pod> pods(String namespace) {
        return client.pods().inNamespace(namespace).list().getItems();
    }

    Map<String, PersistentVolumeClaim> claims(String namespace) {
        var claims = new TreeMap<String, PersistentVolumeClaim>();
        client.persistentVolumeClaims()
                .inNamespace(namespace)
                .list()
                .getItems()
                .forEach(claim -> claims.put(claim.getMetadata().getName(), claim));
        return claims;
    }

    Optional<Map<String, String>> configMap(String namespace, String name) {
        return Optional.ofNullable(client.configMaps()
                        .inNamespace(namespace)
                        .withName(name)
                        .get())
                .map(found -> found.getData() == null ? Map.of() : found.getData());
    }

    /** Returns the restore lock annotation. */
    static Optional<String> lock(HasMetadata object) {
        return Optional.ofNullable(object.getMetadata().getAnnotations())
                .flatMap(annotations -> Optional.ofNullable(annotations.get(RestoreLock.ANNOTATION)));
    }

    /** Returns true if an object has an owner of this kind and name, whatever its UID. */
    static boolean isOwnedBy(HasMetadata object, String kind, String name) {
        return object.getMetadata().getOwnerReferences().stream()
                .anyMatch(
                        owner -> owner.getKind().equals(kind) && owner.getName().equals(name));
    }

    /** The pods, claims and ConfigMaps in a target's namespace. Claims and ConfigMap data are looked up by name. */
    record NamespaceResources(
            List<Pod> pods,
            Map<String, PersistentVolumeClaim> claims,
            Function<String, Optional<Map<String, String>>> configMaps) {
        /** The pod limit of {@code RestoreInjectionSpec}, minus one for the dry-run pod. */
        static final int MAX_MEMBERS = 15;

        static NamespaceResources of(TargetReader reads, String namespace) {
            return new NamespaceResources(
                    reads.pods(namespace), reads.claims(namespace), name -> reads.configMap(namespace, name));
        }

        /** Reads the settings of a pod's etcd container, including those from ConfigMaps. */
        EtcdSettings settings(Pod pod, String container, StatedSettings stated) {
            return DataMount.container(pod, container)
                    .map(etcd -> EtcdSettings.of(new EtcdContainer(pod, etcd, configMaps), stated))
                    .orElse(EtcdSettings.UNKNOWN);
        }

        Optional<Pod> pod(String name) {
            return pods.stream()
                    .filter(pod -> pod.getMetadata().getName().equals(name))
                    .findFirst();
        }

        /** Returns the pods that are named or owned, by ordinal. */
        List<Pod> members(List<String> names, Predicate<Pod> owned) {
            return pods.stream()
                    .filter(pod -> names.contains(pod.getMetadata().getName()) || owned.test(pod))
                    .sorted(Comparator.comparingInt(
                                    (Pod pod) -> pod.getMetadata().getName().length())
                            .thenComparing(pod -> pod.getMetadata().getName()))
                    .toList();
        }

        /** Returns {@code stem-first} to {@code stem-(first+count-1)}. */
        static List<String> ordinals(String prefix, int first, int count) {
            return IntStream.range(first, first + count)
                    .mapToObj(ordinal -> prefix + "-" + ordinal)
                    .toList();
        }

        /** Returns N for the name {@code stem-N}, and -1 for any other. */
        static int ordinal(String prefix, String name) {
            String rest = name.startsWith(prefix + "-") ? name.substring(prefix.length() + 1) : "";
            return rest.matches("0|[1-9][0-9]{0,5}") ? Integer.parseInt(rest) : -1;
        }
    }
}
