package dev.rekindle.controller.policy;

import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.backup.BackupSource.EtcdClusterSource;
import dev.rekindle.api.backup.BackupSource.StatefulSetSource;
import dev.rekindle.controller.restore.target.Targets.RestoreLock;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A possible etcd: any EtcdCluster, or a StatefulSet, which counts only if a policy selects its labels.
 *
 * @param container the etcd container; unused for an EtcdCluster
 * @param labels the labels of the object and of its pod template, since many StatefulSets label only the template
 * @param created the object's creation time; an object recreated with the same name is a different etcd
 * @param runsEtcd whether a container's name or image indicates etcd
 */
record EtcdCandidate(
        Kind kind,
        String namespace,
        String name,
        String container,
        Map<String, String> labels,
        State state,
        Instant created,
        boolean runsEtcd) {
    /** Annotation on an EtcdCluster or StatefulSet: {@value #DISABLED} opts out of automatic backups. */
    static final String BACKUP = "rekindle.dev/backup";

    static final String DISABLED = "disabled";

    /** The API group of etcd-operator. Other operators also have a kind named EtcdCluster. */
    static final String GROUP = "operator.etcd.io";

    private static final String ETCD = "etcd";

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
        BEING_RESTORED
    }

    /** Returns empty if the cluster is being deleted. */
    static Optional<EtcdCandidate> of(GenericKubernetesResource cluster) {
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
                        true));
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
        return Optional.of(new EtcdCandidate(
                Kind.STATEFUL_SET,
                set.getMetadata().getNamespace(),
                set.getMetadata().getName(),
                container(template.getSpec().getContainers()),
                labels,
                state(set, scaledToZero ? State.SCALED_TO_ZERO : State.ACTIVE),
                created(set),
                template.getSpec().getContainers().stream()
                        .anyMatch(one -> one.getName().equals(ETCD) || hasEtcdImage(one))));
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
}
