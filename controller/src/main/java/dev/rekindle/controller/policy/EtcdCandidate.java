package dev.rekindle.controller.policy;

import dev.rekindle.api.KnownOwner;
import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.backup.BackupSource.EtcdClusterSource;
import dev.rekindle.api.backup.BackupSource.StatefulSetSource;
import dev.rekindle.common.names.EtcdContainers;
import dev.rekindle.controller.etcd.EtcdSources;
import dev.rekindle.controller.restore.preflight.WorkloadPreflight;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.restore.target.Targets.RestoreLock;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A possible etcd: any EtcdCluster, or a StatefulSet or Deployment, which counts only if a policy selects its labels.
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
        STATEFUL_SET("StatefulSet"),
        /** A Deployment with etcd's image. */
        DEPLOYMENT(KnownOwner.DEPLOYMENT.qualifiedKind()),
        /** A cluster of cozystack's operator. */
        COZYSTACK(KnownOwner.COZYSTACK.qualifiedKind());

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
        /** A Deployment without a claim, or with several replicas, such as a proxy. No policy selects it. */
        STATELESS,
        /** A restore has locked it. */
        BEING_RESTORED,
        /** None of its pods is Ready. An entrypoint may still be setting up the login. */
        UNREADY
    }

    /** Returns empty if the cluster is being deleted. */
    static Optional<EtcdCandidate> of(GenericKubernetesResource cluster) {
        return ofCluster(Kind.ETCD_CLUSTER, cluster, State.ACTIVE, Optional.empty());
    }

    /** Returns empty if the cluster is being deleted. */
    static Optional<EtcdCandidate> ofCozystack(GenericKubernetesResource cluster) {
        return ofCluster(
                Kind.COZYSTACK,
                cluster,
                state(
                        cluster.get("spec", "replicas"),
                        cluster.<Object>get("status", "readyMembers") instanceof Number ready && ready.intValue() > 0),
                Targets.cozystackObstacle(cluster));
    }

    private static Optional<EtcdCandidate> ofCluster(
            Kind kind, GenericKubernetesResource cluster, State state, Optional<String> obstacles) {
        ObjectMeta metadata = cluster.getMetadata();
        return isBeingDeleted(cluster)
                ? Optional.empty()
                : Optional.of(new EtcdCandidate(
                        kind,
                        metadata.getNamespace(),
                        metadata.getName(),
                        ETCD,
                        labels(metadata),
                        state(cluster, state),
                        created(cluster),
                        true,
                        obstacles));
    }

    /** Returns empty unless the Deployment runs etcd's image, which those of operators do not. */
    static Optional<EtcdCandidate> of(Deployment deployment) {
        PodTemplateSpec template = deployment.getSpec().getTemplate();
        if (template.getSpec().getContainers().stream()
                .noneMatch(one -> EtcdContainers.isPlain(String.valueOf(one.getImage())))) {
            return Optional.empty();
        }
        Integer replicas = deployment.getSpec().getReplicas();
        boolean keepsData = Objects.requireNonNullElse(replicas, 1) <= 1
                && template.getSpec().getVolumes().stream()
                        .anyMatch(volume -> volume.getPersistentVolumeClaim() != null);
        DeploymentStatus status = Objects.requireNonNullElseGet(deployment.getStatus(), DeploymentStatus::new);
        return ofWorkload(
                Kind.DEPLOYMENT,
                deployment,
                template,
                keepsData
                        ? state(replicas, isReady(status.getObservedGeneration(), status.getReadyReplicas()))
                        : State.STATELESS);
    }

    /** Returns empty if the StatefulSet is being deleted or belongs to an EtcdCluster, which is listed separately. */
    static Optional<EtcdCandidate> of(StatefulSet set) {
        boolean ownedByCluster = set.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> owner.getKind().equals(Kind.ETCD_CLUSTER.toString())
                        && owner.getApiVersion().startsWith(GROUP + "/"));
        StatefulSetStatus status = Objects.requireNonNullElseGet(set.getStatus(), StatefulSetStatus::new);
        return ownedByCluster
                ? Optional.empty()
                : ofWorkload(
                        Kind.STATEFUL_SET,
                        set,
                        set.getSpec().getTemplate(),
                        state(
                                set.getSpec().getReplicas(),
                                isReady(status.getObservedGeneration(), status.getReadyReplicas())));
    }

    private static Optional<EtcdCandidate> ofWorkload(
            Kind kind, HasMetadata workload, PodTemplateSpec template, State observed) {
        if (isBeingDeleted(workload)) {
            return Optional.empty();
        }
        var labels = new HashMap<>(labels(template.getMetadata()));
        labels.putAll(labels(workload.getMetadata()));
        String container = container(template.getSpec().getContainers());
        boolean runsEtcd = template.getSpec().getContainers().stream()
                .anyMatch(one -> EtcdContainers.runsEtcd(one.getName(), String.valueOf(one.getImage())));
        State state = state(workload, observed);
        boolean isChecked =
                runsEtcd && state != State.SCALED_TO_ZERO && state != State.OPTED_OUT && state != State.STATELESS;
        return Optional.of(new EtcdCandidate(
                kind,
                workload.getMetadata().getNamespace(),
                workload.getMetadata().getName(),
                container,
                labels,
                state,
                created(workload),
                runsEtcd,
                isChecked ? WorkloadPreflight.obstacles(workload, container) : Optional.empty()));
    }

    private static State state(@Nullable Object replicas, boolean isReady) {
        return replicas instanceof Number wanted && wanted.intValue() == 0
                ? State.SCALED_TO_ZERO
                : isReady ? State.ACTIVE : State.UNREADY;
    }

    /** A workload without a status counts as ready. */
    private static boolean isReady(@Nullable Long observedGeneration, @Nullable Integer readyReplicas) {
        return observedGeneration == null || Objects.requireNonNullElse(readyReplicas, 0) > 0;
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
                .or(() -> containers.stream()
                        .filter(one -> EtcdContainers.isVariant(String.valueOf(one.getImage())))
                        .findFirst())
                .or(() -> containers.stream().findFirst())
                .map(Container::getName)
                .orElse(ETCD);
    }

    BackupSource source() {
        return switch (kind) {
            case ETCD_CLUSTER -> new BackupSource(new EtcdClusterSource(name), null, null, null, null);
            case STATEFUL_SET -> new BackupSource(null, new StatefulSetSource(name, container), null, null, null);
            case DEPLOYMENT -> source(KnownOwner.DEPLOYMENT);
            case COZYSTACK -> source(KnownOwner.COZYSTACK);
        };
    }

    private BackupSource source(KnownOwner owner) {
        return new BackupSource(
                null,
                null,
                null,
                null,
                null,
                new BackupSource.OwnerSource(owner.apiVersion(), owner.kind(), name, container));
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
            // Earlier releases could back these up only by URLs, and advised their name.
            case DEPLOYMENT, COZYSTACK ->
                EtcdSources.name(source).equals(name)
                        && (source.endpoints() != null
                                || (source.owner() != null
                                        && KnownOwner.of(
                                                        source.owner().apiVersion(),
                                                        source.owner().kind())
                                                .filter(owner ->
                                                        owner.qualifiedKind().equals(kind.text))
                                                .isPresent()));
        };
    }

    /** Returns the kind and name, such as {@code StatefulSet etcd}. */
    String displayName() {
        return kind + " " + name;
    }
}
