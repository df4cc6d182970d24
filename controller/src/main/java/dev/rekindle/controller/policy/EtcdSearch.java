package dev.rekindle.controller.policy;

import dev.rekindle.api.KnownOwner;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.controller.kube.EtcdClusters;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.kube.PodOwners;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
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

    private final KubernetesClient client;

    EtcdSearch(KubernetesClient client) {
        this.client = client;
    }

    /**
     * Lists all EtcdClusters, StatefulSets and Deployments of etcd that are not being deleted.
     *
     * @throws ProblemException {@code ProtectionNotInstalled} if the controller may not list them
     */
    EtcdSearchResult find() throws ProblemException {
        try {
            Stream<EtcdCandidate> sets = PagedList.of(
                            client.apps().statefulSets().inAnyNamespace())
                    .flatMap(set -> EtcdCandidate.of(set).stream());
            Optional<List<EtcdCandidate>> clusters = list(EtcdClusters.CONTEXT, EtcdCandidate::of);
            Optional<List<EtcdCandidate>> cozystack = ifAllowed(
                            () -> list(PodOwners.resource(KnownOwner.COZYSTACK), EtcdCandidate::ofCozystack))
                    .flatMap(found -> found);
            Optional<List<EtcdCandidate>> deployments =
                    ifAllowed(() -> PagedList.of(client.apps().deployments().inAnyNamespace())
                            .flatMap(one -> EtcdCandidate.of(one).stream())
                            .toList());
            return new EtcdSearchResult(
                    Stream.concat(
                                    Stream.of(clusters, cozystack, deployments)
                                            .flatMap(Optional::stream)
                                            .flatMap(List::stream),
                                    sets)
                            .toList(),
                    clusters.isPresent(),
                    cozystack.isPresent(),
                    deployments.isPresent());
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
    private Optional<List<EtcdCandidate>> list(
            ResourceDefinitionContext kind, Function<GenericKubernetesResource, Optional<EtcdCandidate>> candidate) {
        return unless(
                HttpURLConnection.HTTP_NOT_FOUND,
                () -> PagedList.of(client.genericKubernetesResources(kind).inAnyNamespace())
                        .flatMap(cluster -> candidate.apply(cluster).stream())
                        .toList());
    }

    /** The role of an earlier release lacks some kinds. */
    private static <T> Optional<T> ifAllowed(Supplier<T> request) {
        return unless(HttpURLConnection.HTTP_FORBIDDEN, request);
    }

    private static <T> Optional<T> unless(int status, Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (KubernetesClientException e) {
            if (e.getCode() != status) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Lists the static pods that have kubeadm's etcd label. Returns none if access is denied. */
    List<String> staticPods() {
        return ifAllowed(() -> client.pods()
                        .inNamespace(SYSTEM_NAMESPACE)
                        .withLabel("component", "etcd")
                        .list()
                        .getItems())
                .orElse(List.of())
                .stream()
                .map(Pod::getMetadata)
                .filter(pod -> pod.getAnnotations().containsKey(MIRROR_ANNOTATION))
                .map(ObjectMeta::getName)
                .sorted()
                .toList();
    }

    /**
     * The result of a search. An etcd that is missing from it was deleted, unless its kind is not served.
     *
     * @param servesClusters whether the EtcdCluster CRD is served; if not, as during a CRD upgrade, any of its clusters may
     *     still be running
     */
    record EtcdSearchResult(
            List<EtcdCandidate> etcds, boolean servesClusters, boolean servesCozystack, boolean listsDeployments) {

        /** Returns whether the search would have found the schedule's etcd if it existed. */
        boolean canSee(EtcdBackupSchedule schedule) {
            BackupSource.OwnerSource owner =
                    schedule.getSpec().template().source().owner();
            return owner == null
                    ? !isOfUnservedCluster(schedule)
                    : switch (KnownOwner.of(owner.apiVersion(), owner.kind()).orElse(null)) {
                        case DEPLOYMENT -> listsDeployments;
                        case COZYSTACK -> servesCozystack;
                        case null -> false;
                    };
        }

        private boolean isOfUnservedCluster(EtcdBackupSchedule schedule) {
            return !servesClusters && new ManagedSchedule(schedule).targetsEtcdCluster();
        }

        /** Returns a problem if the search cannot see the etcd of a schedule that is not suspended. */
        Optional<ProblemException> unservedCrdProblem(List<EtcdBackupSchedule> schedules) {
            List<String> unseen = schedules.stream()
                    .filter(schedule ->
                            isOfUnservedCluster(schedule) && !schedule.getSpec().suspend())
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
