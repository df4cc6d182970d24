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

/** Reads a target and its related objects. It bypasses caches, because restore decisions need the current state. */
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

    /** Returns true if the EtcdCluster CRD is installed. */
    boolean knowsEtcdClusters(String namespace) {
        return EtcdClusters.areServed(client, namespace);
    }

    /** Returns true if etcd-operator has installed a kind. API discovery needs no special permission. */
    boolean operatorKnows(String kind) {
        return Stream.ofNullable(client.getApiResources(OPERATOR_VERSION))
                .flatMap(served -> served.getResources().stream())
                .anyMatch(resource -> kind.equals(resource.getKind()));
    }

    /** Returns a few EtcdClusters of this namespace only; none if the CRD is missing. */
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

    /** Returns the restore lock annotation. */
    static Optional<String> lock(HasMetadata object) {
        return Optional.ofNullable(object.getMetadata().getAnnotations())
                .flatMap(annotations -> Optional.ofNullable(annotations.get(RestoreLock.ANNOTATION)));
    }

    static Optional<OwnerReference> controller(HasMetadata object) {
        return object.getMetadata().getOwnerReferences().stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .findFirst();
    }

    /** Returns true if an object has an owner of this kind and name, whatever its UID. */
    static boolean isOf(HasMetadata object, String kind, String name) {
        return object.getMetadata().getOwnerReferences().stream()
                .anyMatch(
                        owner -> owner.getKind().equals(kind) && owner.getName().equals(name));
    }
}
