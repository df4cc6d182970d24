package dev.rekindle.controller.protection;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.kube.EtcdClusters;
import dev.rekindle.controller.kube.Pages;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds what may be an etcd in every namespace. It is listed again and again and not watched: so a kind that comes later is found like any other, nothing is held of the StatefulSets that are
 * no etcd, and no more than the right to list is needed (docs/decisions/0021).
 */
final class EtcdSearch {
    /** Group and version of the EtcdClusters that are looked for. */
    static final String CLUSTERS = EtcdClusters.API_VERSION;

    /** Where kubeadm has the etcd of the cluster itself. */
    static final String SYSTEM = "kube-system";

    /** What the kubelet says of a pod that it runs by itself. */
    private static final String STATIC = "kubernetes.io/config.mirror";

    private static final ResourceDefinitionContext COZYSTACK = new ResourceDefinitionContext.Builder()
            .withGroup("etcd-operator.cozystack.io")
            .withVersion("v1alpha2")
            .withKind("EtcdCluster")
            .withPlural("etcdclusters")
            .withNamespaced(true)
            .build();

    private final KubernetesClient client;

    EtcdSearch(KubernetesClient client) {
        this.client = client;
    }

    /**
     * Every EtcdCluster and every StatefulSet that there is, but for those that are going.
     *
     * @throws ProblemException {@code ProtectionNotInstalled} where the controller may not look
     */
    Found find() throws ProblemException {
        try {
            Stream<Etcd> sets =
                    Pages.of(client.apps().statefulSets().inAnyNamespace()).flatMap(set -> Etcd.of(set).stream());
            Optional<List<Etcd>> clusters = clusters();
            return new Found(
                    Stream.concat(clusters.stream().flatMap(List::stream), sets).toList(), clusters.isPresent());
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            throw new ProblemException(
                    Reason.PROTECTION_NOT_INSTALLED,
                    "the controller may not list StatefulSets and EtcdClusters in all namespaces; apply config/protection, or its role.yaml alone",
                    e);
        }
    }

    /** Empty where the API server does not know the kind. */
    private Optional<List<Etcd>> clusters() {
        try {
            return Optional.of(Pages.of(client.genericKubernetesResources(EtcdClusters.CONTEXT)
                            .inAnyNamespace())
                    .flatMap(cluster -> Etcd.of(cluster).stream())
                    .toList());
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The clusters of cozystack's operator; none if it is not installed, or if the controller has the role of an earlier release. */
    List<ObjectMeta> cozystackClusters() {
        try {
            return Pages.of(client.genericKubernetesResources(COZYSTACK).inAnyNamespace())
                    .map(HasMetadata::getMetadata)
                    .toList();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND || e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return List.of();
            }
            throw e;
        }
    }

    /** The static pods in which the cluster's own etcd runs, as kubeadm labels them; none where the controller may not look. */
    List<String> staticPods() {
        try {
            return client.pods().inNamespace(SYSTEM).withLabel("component", "etcd").list().getItems().stream()
                    .map(Pod::getMetadata)
                    .filter(pod -> Optional.ofNullable(pod.getAnnotations())
                            .filter(annotations -> annotations.containsKey(STATIC))
                            .isPresent())
                    .map(ObjectMeta::getName)
                    .sorted()
                    .toList();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return List.of();
            }
            throw e;
        }
    }
}
