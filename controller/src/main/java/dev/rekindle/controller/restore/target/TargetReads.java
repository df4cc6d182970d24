package dev.rekindle.controller.restore.target;

import dev.rekindle.controller.kube.EtcdClusters;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What is read of a target and its surroundings: live, never from a cache, since a restore is decided by it. */
final class TargetReads {
    static final String OPERATOR_VERSION = EtcdClusters.API_VERSION;
    static final String ETCD_CLUSTER = EtcdClusters.KIND;

    private static final long FEW = 20;

    private final KubernetesClient client;

    TargetReads(KubernetesClient client) {
        this.client = client;
    }

    Optional<GenericKubernetesResource> etcdCluster(String namespace, String name) {
        return Optional.ofNullable(client.genericKubernetesResources(EtcdClusters.CONTEXT)
                .inNamespace(namespace)
                .withName(name)
                .get());
    }

    /** Whether the API server knows the kind EtcdCluster at all. */
    boolean knowsEtcdClusters(String namespace) {
        return EtcdClusters.areServed(client, namespace);
    }

    /** Whether etcd-operator has installed a kind. Every account may ask that. */
    boolean operatorKnows(String kind) {
        return Stream.ofNullable(client.getApiResources(OPERATOR_VERSION))
                .flatMap(served -> served.getResources().stream())
                .anyMatch(resource -> kind.equals(resource.getKind()));
    }

    /** A few of a namespace; none where the API server does not know the kind. Those of others are none of the controller's business. */
    List<GenericKubernetesResource> someEtcdClusters(String namespace) {
        try {
            return client.genericKubernetesResources(EtcdClusters.CONTEXT)
                    .inNamespace(namespace)
                    .list(new ListOptionsBuilder().withLimit(FEW).build())
                    .getItems();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return List.of();
            }
            throw e;
        }
    }

    /** An object of a kind that somebody names. */
    Optional<GenericKubernetesResource> any(String apiVersion, String kind, String namespace, String name) {
        return Optional.ofNullable(client.genericKubernetesResources(apiVersion, kind)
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

    /** Which restore has an object, as its annotation says. */
    static Optional<String> lock(HasMetadata object) {
        return Optional.ofNullable(object.getMetadata().getAnnotations())
                .flatMap(annotations -> Optional.ofNullable(annotations.get(RestoreLock.ANNOTATION)));
    }

    /** The controller that an object names as its owner. */
    static Optional<OwnerReference> controller(HasMetadata object) {
        return object.getMetadata().getOwnerReferences().stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .findFirst();
    }

    /** Whether an object names an owner of this kind and name, whichever of its lives. */
    static boolean isOf(HasMetadata object, String kind, String name) {
        return object.getMetadata().getOwnerReferences().stream()
                .anyMatch(
                        owner -> owner.getKind().equals(kind) && owner.getName().equals(name));
    }
}
