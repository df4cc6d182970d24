package dev.rekindle.controller.protection;

import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.backup.BackupSource.EtcdClusterSource;
import dev.rekindle.api.backup.BackupSource.StatefulSetSource;
import dev.rekindle.controller.restore.target.RestoreLock;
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
 * What may be an etcd: an EtcdCluster always is one, a StatefulSet where its labels say so.
 *
 * @param container that etcd runs in; of no meaning for an EtcdCluster
 * @param labels of the object that stands for it, and of its pods: many a StatefulSet has them in its template alone
 * @param created when that object was: one that is made anew under its old name is another etcd
 * @param runsEtcd whether the name or the image of a container says so
 */
record Etcd(
        Kind kind,
        String namespace,
        String name,
        String container,
        Map<String, String> labels,
        State state,
        Instant created,
        boolean runsEtcd) {
    /** Annotation of an EtcdCluster or a StatefulSet: {@value #DISABLED} where nobody is to back it up by itself. */
    static final String BACKUP = "rekindle.dev/backup";

    static final String DISABLED = "disabled";

    /** Of the kind EtcdCluster that is meant; other operators have kinds of that name, too. */
    static final String GROUP = "operator.etcd.io";

    private static final String USUAL = "etcd";

    /** What stands for it. */
    enum Kind {
        /** A cluster of etcd-operator. */
        ETCD_CLUSTER("EtcdCluster"),
        /** A StatefulSet that belongs to no such cluster. */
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

    /** What is known of it beforehand. */
    enum State {
        /** It runs, as far as its owner wants. */
        WANTED,
        /** Its annotation says that nobody is to back it up by itself. */
        OPTED_OUT,
        /** It has no pods, and is to have none. */
        AT_REST,
        /** A restore has it. */
        BEING_RESTORED
    }

    /** Empty for one that is going. */
    static Optional<Etcd> of(GenericKubernetesResource cluster) {
        return isGoing(cluster)
                ? Optional.empty()
                : Optional.of(new Etcd(
                        Kind.ETCD_CLUSTER,
                        cluster.getMetadata().getNamespace(),
                        cluster.getMetadata().getName(),
                        USUAL,
                        labels(cluster.getMetadata()),
                        state(cluster, State.WANTED),
                        created(cluster),
                        true));
    }

    /** Empty for one that is going, and for one of an EtcdCluster, which is found by itself. */
    static Optional<Etcd> of(StatefulSet set) {
        boolean isOfACluster = set.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> owner.getKind().equals(Kind.ETCD_CLUSTER.toString())
                        && owner.getApiVersion().startsWith(GROUP + "/"));
        if (isGoing(set) || isOfACluster) {
            return Optional.empty();
        }
        boolean rests = Integer.valueOf(0).equals(set.getSpec().getReplicas());
        PodTemplateSpec template = set.getSpec().getTemplate();
        var labels = new HashMap<>(labels(template.getMetadata()));
        labels.putAll(labels(set.getMetadata()));
        return Optional.of(new Etcd(
                Kind.STATEFUL_SET,
                set.getMetadata().getNamespace(),
                set.getMetadata().getName(),
                container(template.getSpec().getContainers()),
                labels,
                state(set, rests ? State.AT_REST : State.WANTED),
                created(set),
                template.getSpec().getContainers().stream()
                        .anyMatch(one -> one.getName().equals(USUAL) || isOfEtcd(one))));
    }

    private static Map<String, String> labels(@Nullable ObjectMeta metadata) {
        return Optional.ofNullable(metadata).map(ObjectMeta::getLabels).orElse(Map.of());
    }

    private static Instant created(HasMetadata object) {
        return Instant.parse(object.getMetadata().getCreationTimestamp());
    }

    private static boolean isGoing(HasMetadata object) {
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

    /** The one that is called etcd, else the first whose image is one of etcd, else the first. */
    private static String container(List<Container> containers) {
        return containers.stream()
                .filter(one -> one.getName().equals(USUAL))
                .findFirst()
                .or(() -> containers.stream().filter(Etcd::isOfEtcd).findFirst())
                .or(() -> containers.stream().findFirst())
                .map(Container::getName)
                .orElse(USUAL);
    }

    private static boolean isOfEtcd(Container container) {
        String image = Optional.ofNullable(container.getImage()).orElse("");
        return image.substring(image.lastIndexOf('/') + 1).startsWith(USUAL);
    }

    /** As a schedule names it. */
    BackupSource source() {
        return switch (kind) {
            case ETCD_CLUSTER -> new BackupSource(new EtcdClusterSource(name), null, null, null, null);
            case STATEFUL_SET -> new BackupSource(null, new StatefulSetSource(name, container), null, null, null);
        };
    }

    /** Whether a source of its namespace means it. The StatefulSet of an EtcdCluster has its name. */
    boolean isMeantBy(BackupSource source) {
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

    /** Such as {@code StatefulSet etcd}. */
    String called() {
        return kind + " " + name;
    }
}
