package dev.rekindle.controller.policy;

import dev.rekindle.api.Reason;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.controller.kube.EtcdClusters;
import dev.rekindle.controller.kube.PagedList;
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
 * Finds possible etcds in all namespaces. It polls instead of watching, so it picks up a CRD that is installed later,
 * caches no unrelated StatefulSets, and needs only the list permission (docs/decisions/0021).
 */
final class EtcdSearch {
    static final String CLUSTERS = EtcdClusters.API_VERSION;

    /** The namespace in which kubeadm runs the cluster's own etcd. */
    static final String SYSTEM_NAMESPACE = "kube-system";

    /** The kubelet's annotation on the mirror pod of a static pod. */
    private static final String MIRROR_ANNOTATION = "kubernetes.io/config.mirror";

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
     * Lists all EtcdClusters and StatefulSets that are not being deleted.
     *
     * @throws ProblemException {@code ProtectionNotInstalled} if the controller may not list them
     */
    EtcdSearchResult find() throws ProblemException {
        try {
            Stream<EtcdCandidate> sets = PagedList.of(
                            client.apps().statefulSets().inAnyNamespace())
                    .flatMap(set -> EtcdCandidate.of(set).stream());
            Optional<List<EtcdCandidate>> clusters = clusters();
            return new EtcdSearchResult(
                    Stream.concat(clusters.stream().flatMap(List::stream), sets).toList(), clusters.isPresent());
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            throw new ProblemException(
                    Reason.PROTECTION_NOT_INSTALLED,
                    "the controller may not list StatefulSets and EtcdClusters in all namespaces; apply config/protection, or only its role.yaml",
                    e);
        }
    }

    /** Returns empty if the CRD is not served. */
    private Optional<List<EtcdCandidate>> clusters() {
        try {
            return Optional.of(PagedList.of(client.genericKubernetesResources(EtcdClusters.CONTEXT)
                            .inAnyNamespace())
                    .flatMap(cluster -> EtcdCandidate.of(cluster).stream())
                    .toList());
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Lists the clusters of cozystack's operator. Returns none without its CRD, or with an earlier release's role. */
    List<ObjectMeta> cozystackClusters() {
        try {
            return PagedList.of(client.genericKubernetesResources(COZYSTACK).inAnyNamespace())
                    .map(HasMetadata::getMetadata)
                    .toList();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND || e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return List.of();
            }
            throw e;
        }
    }

    /** Lists the static pods that have kubeadm's etcd label. Returns none if access is denied. */
    List<String> staticPods() {
        try {
            return client.pods().inNamespace(SYSTEM_NAMESPACE).withLabel("component", "etcd").list().getItems().stream()
                    .map(Pod::getMetadata)
                    .filter(pod -> Optional.ofNullable(pod.getAnnotations())
                            .filter(annotations -> annotations.containsKey(MIRROR_ANNOTATION))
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

    /**
     * The result of a search. An etcd that is missing from it was deleted, unless its kind is not served.
     *
     * @param servesClusters whether the EtcdCluster CRD is served; if not, as during a CRD upgrade, any of its clusters may
     *     still be running
     */
    record EtcdSearchResult(List<EtcdCandidate> etcds, boolean servesClusters) {

        /** Returns whether the search would have found the schedule's etcd if it existed. */
        boolean canSee(EtcdBackupSchedule schedule) {
            return servesClusters || !new ManagedSchedule(schedule).targetsEtcdCluster();
        }

        /** Returns a problem if the search cannot see the etcd of a schedule that is not suspended. */
        Optional<ProblemException> unservedCrdProblem(List<EtcdBackupSchedule> schedules) {
            List<String> unseen = schedules.stream()
                    .filter(schedule -> !canSee(schedule) && !schedule.getSpec().suspend())
                    .map(schedule -> schedule.getMetadata().getNamespace() + "/"
                            + schedule.getMetadata().getName())
                    .sorted()
                    .toList();
            return unseen.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new ProblemException(
                            Reason.ETCD_CLUSTERS_NOT_SERVED,
                            "the API server no longer serves EtcdClusters of " + EtcdSearch.CLUSTERS
                                    + ", so it is unknown whether they still exist; their schedules keep running: "
                                    + String.join(", ", unseen)));
        }
    }
}
