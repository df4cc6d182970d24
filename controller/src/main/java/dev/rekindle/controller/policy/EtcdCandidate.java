package dev.rekindle.controller.policy;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.backup.BackupSource.EtcdClusterSource;
import dev.rekindle.api.backup.BackupSource.StatefulSetSource;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.controller.kube.EtcdClusters;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.restore.preflight.StatefulSetPreflight;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.restore.target.Targets.RestoreLock;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A possible etcd: any EtcdCluster, or a StatefulSet, which counts only if a policy selects its labels.
 *
 * @param container the etcd container; unused for an EtcdCluster
 * @param labels the labels of the object and of its pod template, since many StatefulSets label only the template
 * @param created the object's creation time; an object recreated with the same name is a different etcd
 * @param runsEtcd whether a container's name or image indicates etcd
 * @param restoreObstacles why it cannot be restored in place; empty if nothing known prevents that
 */
record EtcdCandidate(
        Kind kind,
        String namespace,
        String name,
        String container,
        Map<String, String> labels,
        State state,
        Instant created,
        boolean runsEtcd,
        Optional<String> restoreObstacles) {
    /** Annotation on an EtcdCluster or StatefulSet: {@value #DISABLED} opts out of automatic backups. */
    static final String BACKUP = "rekindle.dev/backup";

    static final String DISABLED = "disabled";

    /** The API group of etcd-operator. Other operators also have a kind named EtcdCluster. */
    static final String GROUP = "operator.etcd.io";

    private static final String ETCD = "etcd";
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    enum Kind {
        /** A cluster of etcd-operator. */
        ETCD_CLUSTER("EtcdCluster"),
        /** A StatefulSet that no EtcdCluster owns. */
        STATEFUL_SET("StatefulSet");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    enum State {
        /** Its owner expects it to run. */
        ACTIVE,
        /** Its annotation disables automatic backups. */
        OPTED_OUT,
        /** It is scaled to zero. */
        SCALED_TO_ZERO,
        /** A restore has locked it. */
        BEING_RESTORED,
        /** None of its pods is Ready. An entrypoint may still be setting up the login. */
        UNREADY
    }

    /**
     * Returns empty if the cluster is being deleted.
     *
     * @param hasMembers whether its operator manages it through EtcdMembers
     */
    static Optional<EtcdCandidate> of(GenericKubernetesResource cluster, boolean hasMembers) {
        return isBeingDeleted(cluster)
                ? Optional.empty()
                : Optional.of(new EtcdCandidate(
                        Kind.ETCD_CLUSTER,
                        cluster.getMetadata().getNamespace(),
                        cluster.getMetadata().getName(),
                        ETCD,
                        labels(cluster.getMetadata()),
                        state(cluster, State.ACTIVE),
                        created(cluster),
                        true,
                        Optional.of(Targets.whyEtcdMembersAreRefused(Kind.ETCD_CLUSTER + "/"
                                        + cluster.getMetadata().getName()))
                                .filter(_ -> hasMembers)));
    }

    /** Returns empty if the StatefulSet is being deleted or belongs to an EtcdCluster, which is listed separately. */
    static Optional<EtcdCandidate> of(StatefulSet set) {
        boolean ownedByCluster = set.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> owner.getKind().equals(Kind.ETCD_CLUSTER.toString())
                        && owner.getApiVersion().startsWith(GROUP + "/"));
        if (isBeingDeleted(set) || ownedByCluster) {
            return Optional.empty();
        }
        boolean scaledToZero = Integer.valueOf(0).equals(set.getSpec().getReplicas());
        PodTemplateSpec template = set.getSpec().getTemplate();
        var labels = new HashMap<>(labels(template.getMetadata()));
        labels.putAll(labels(set.getMetadata()));
        String container = container(template.getSpec().getContainers());
        boolean runsEtcd = template.getSpec().getContainers().stream()
                .anyMatch(one -> one.getName().equals(ETCD) || hasEtcdImage(one));
        State state =
                state(set, scaledToZero ? State.SCALED_TO_ZERO : hasNoReadyPod(set) ? State.UNREADY : State.ACTIVE);
        boolean isChecked = runsEtcd && state != State.SCALED_TO_ZERO && state != State.OPTED_OUT;
        return Optional.of(new EtcdCandidate(
                Kind.STATEFUL_SET,
                set.getMetadata().getNamespace(),
                set.getMetadata().getName(),
                container,
                labels,
                state,
                created(set),
                runsEtcd,
                isChecked ? StatefulSetPreflight.obstacles(set, container) : Optional.empty()));
    }

    private static boolean hasNoReadyPod(StatefulSet set) {
        return set.getStatus() != null
                && set.getStatus().getObservedGeneration() != null
                && Objects.requireNonNullElse(set.getStatus().getReadyReplicas(), 0) == 0;
    }

    /** Returns whether the first backup should wait. An etcd that never becomes Ready is backed up all the same, or reported. */
    boolean isStarting(Instant now) {
        return state == State.UNREADY && now.isBefore(created.plus(START_TIMEOUT));
    }

    /** Returns the namespace, kind and name, as the policy's status has them. */
    String id() {
        return namespace + "/" + kind + "/" + name;
    }

    private static Map<String, String> labels(@Nullable ObjectMeta metadata) {
        return Optional.ofNullable(metadata).map(ObjectMeta::getLabels).orElse(Map.of());
    }

    private static Instant created(HasMetadata object) {
        return Instant.parse(object.getMetadata().getCreationTimestamp());
    }

    private static boolean isBeingDeleted(HasMetadata object) {
        return object.getMetadata().getDeletionTimestamp() != null;
    }

    private static State state(HasMetadata object, State otherwise) {
        Map<String, String> annotations =
                Optional.ofNullable(object.getMetadata().getAnnotations()).orElse(Map.of());
        if (DISABLED.equals(annotations.get(BACKUP))) {
            return State.OPTED_OUT;
        }
        return annotations.containsKey(RestoreLock.ANNOTATION) ? State.BEING_RESTORED : otherwise;
    }

    /** Picks the container named etcd, else the first with an etcd image, else the first. */
    private static String container(List<Container> containers) {
        return containers.stream()
                .filter(one -> one.getName().equals(ETCD))
                .findFirst()
                .or(() ->
                        containers.stream().filter(EtcdCandidate::hasEtcdImage).findFirst())
                .or(() -> containers.stream().findFirst())
                .map(Container::getName)
                .orElse(ETCD);
    }

    private static boolean hasEtcdImage(Container container) {
        String image = Optional.ofNullable(container.getImage()).orElse("");
        return image.substring(image.lastIndexOf('/') + 1).startsWith(ETCD);
    }

    BackupSource source() {
        return switch (kind) {
            case ETCD_CLUSTER -> new BackupSource(new EtcdClusterSource(name), null, null, null, null);
            case STATEFUL_SET -> new BackupSource(null, new StatefulSetSource(name, container), null, null, null);
        };
    }

    /**
     * Returns whether a source in the same namespace refers to this etcd. An EtcdCluster's StatefulSet shares its name.
     */
    boolean matches(BackupSource source) {
        boolean asSet =
                source.statefulSet() != null && source.statefulSet().name().equals(name);
        return switch (kind) {
            case ETCD_CLUSTER ->
                asSet
                        || (source.etcdCluster() != null
                                && source.etcdCluster().name().equals(name));
            case STATEFUL_SET -> asSet;
        };
    }

    /** Returns the kind and name, such as {@code StatefulSet etcd}. */
    String displayName() {
        return kind + " " + name;
    }

    /**
     * Finds possible etcds in all namespaces. It polls instead of watching, so it picks up a CRD that is installed later,
     * caches no unrelated StatefulSets, and needs only the list permission (docs/decisions/0021).
     */
    static final class EtcdSearch {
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
                        Stream.concat(clusters.stream().flatMap(List::stream), sets)
                                .toList(),
                        clusters.isPresent());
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
                boolean hasMembers = EtcdClusters.areMembersServed(client);
                return Optional.of(PagedList.of(client.genericKubernetesResources(EtcdClusters.CONTEXT)
                                .inAnyNamespace())
                        .flatMap(cluster -> EtcdCandidate.of(cluster, hasMembers).stream())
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
                if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND
                        || e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                    return List.of();
                }
                throw e;
            }
        }

        /** Lists the Deployments that run etcd's image, which those of operators do not. Returns none with an earlier release's role. */
        List<ObjectMeta> deployments() {
            try {
                return PagedList.of(client.apps().deployments().inAnyNamespace())
                        .filter(one -> one.getSpec().getTemplate().getSpec().getContainers().stream()
                                .anyMatch(container ->
                                        String.valueOf(container.getImage()).matches("(.*/)?etcd([:@][^/]*)?")))
                        .map(HasMetadata::getMetadata)
                        .toList();
            } catch (KubernetesClientException e) {
                if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                    return List.of();
                }
                throw e;
            }
        }

        /** Lists the static pods that have kubeadm's etcd label. Returns none if access is denied. */
        List<String> staticPods() {
            try {
                return client
                        .pods()
                        .inNamespace(SYSTEM_NAMESPACE)
                        .withLabel("component", "etcd")
                        .list()
                        .getItems()
                        .stream()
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
                        .filter(schedule ->
                                !canSee(schedule) && !schedule.getSpec().suspend())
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
}
