package dev.rekindle.controller.restore.target;

import dev.rekindle.api.KnownOwner;
import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.api.restore.Role;
import dev.rekindle.api.restore.StatedSettings;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Observes the current state of restore targets. Read-only and thread-safe. */
public final class Targets {
    private final TargetReader reads;

    /** The caller owns the client. */
    public Targets(KubernetesClient client) {
        this.reads = new TargetReader(client);
    }

    /**
     * Reads the target of a restore.
     *
     * @throws ProblemException {@code TargetNotFound} if it must exist and does not, {@code WaitingForTarget} if it
     *     cannot be created yet, {@code TargetUnknown} or {@code BadRequest} if it does not match the spec
     */
    public ObservedTarget observe(EtcdRestore restore) throws ProblemException {
        RestoreTarget target = restore.getSpec().target();
        TargetReference reference = reference(restore);
        StatedSettings stated = Objects.requireNonNullElse(target.settings(), StatedSettings.NONE);
        if (target.etcdCluster() != null) {
            return new OperatorTarget(reads, reference, target.etcdCluster()).observe(target.roles());
        }
        if (target.statefulSet() != null) {
            return new PlainStatefulSet(reference, target.statefulSet().container(), stated)
                    .observe(reads, target.roles());
        }
        if (target.owner() != null) {
            String container = target.owner().container();
            // Any kind is accepted with roles, as in the releases that knew no owner.
            Optional<KnownOwner> known = target.roles().isEmpty()
                    ? KnownOwner.of(reference.apiVersion(), reference.kind())
                    : Optional.empty();
            if (known.isEmpty() && target.roles().isEmpty()) {
                throw new ProblemException(
                        Reason.BAD_REQUEST,
                        reference.kind() + " of " + reference.apiVersion()
                                + " is not known; correct apiVersion, or set target.roles");
            }
            return switch (known.orElse(null)) {
                case DEPLOYMENT -> new DeploymentTarget(reference, container, stated).observe(reads);
                case COZYSTACK -> new CozystackTarget(reads, reference).observe();
                case null -> new CustomOwnerTarget(reads, reference, container, stated).observe(target.roles());
            };
        }
        throw new IllegalArgumentException("target must set etcdCluster, statefulSet or owner");
    }

    /** Returns a StatefulSet or a Deployment as a target, without reading its pods, claims or ConfigMaps. */
    public static ObservedTarget declared(HasMetadata workload, String container) throws ProblemException {
        var reference = new TargetReference(
                "apps/v1",
                workload.getKind(),
                workload.getMetadata().getNamespace(),
                workload.getMetadata().getName());
        var nothing = new TargetReader.NamespaceResources(List.of(), Map.of(), _ -> Optional.empty());
        return workload instanceof Deployment deployment
                ? new DeploymentTarget(reference, container, StatedSettings.NONE).observe(deployment, nothing)
                : new PlainStatefulSet(reference, container, StatedSettings.NONE)
                        .observe((StatefulSet) workload, nothing, List.of());
    }

    /** Explains why an EtcdCluster of cozystack's operator cannot be restored in place; empty if its spec allows that. */
    public static Optional<String> cozystackObstacle(GenericKubernetesResource cluster) {
        return Optional.of(
                        "with storage.medium: Memory, the operator removes each member whose pod is deleted; restore into a cluster with volumes")
                .filter(_ -> "Memory".equals(cluster.<Object>get("spec", "storage", "medium")));
    }

    /** Returns the target that the spec names, without reading it. */
    public static TargetReference reference(EtcdRestore restore) {
        RestoreTarget target = restore.getSpec().target();
        String namespace = restore.getMetadata().getNamespace();
        if (target.etcdCluster() != null) {
            return new TargetReference(
                    TargetReader.OPERATOR_VERSION,
                    TargetReader.ETCD_CLUSTER,
                    namespace,
                    target.etcdCluster().name());
        }
        if (target.statefulSet() != null) {
            return new TargetReference(
                    "apps/v1", "StatefulSet", namespace, target.statefulSet().name());
        }
        if (target.controlPlane() != null) {
            return new TargetReference(restore.getApiVersion(), "ControlPlane", namespace, ControlPlaneNames.ETCD);
        }
        return Optional.ofNullable(target.owner())
                .map(owner -> new TargetReference(owner.apiVersion(), owner.kind(), namespace, owner.name()))
                .orElseThrow(() -> new IllegalArgumentException("target must set etcdCluster, statefulSet or owner"));
    }

    /** Identifies the target of a restore, which is in the restore's namespace. */
    public record TargetReference(String apiVersion, String kind, String namespace, String name) {

        /** Formats the target for a status, such as {@code EtcdCluster/prod}. */
        public String text() {
            return kind + "/" + name;
        }

        ProblemException notFound() {
            return new ProblemException(
                    Reason.TARGET_NOT_FOUND,
                    "there is no " + text() + " in namespace " + namespace
                            + "; create it with an empty etcd before the restore");
        }
    }

    /**
     * The annotation {@code rekindle.dev/restore-lock: NAME/UID/TOKEN}, which names the EtcdRestore that has locked a
     * target in its namespace. It is only a reference and triggers nothing.
     */
    public record RestoreLock(String restore, String uid, String token) {
        /** The annotation's key. */
        public static final String ANNOTATION = "rekindle.dev/restore-lock";

        private static final Pattern TEXT = Pattern.compile("([^/]+)/([^/]+)/([^/]+)");

        /** Parses the output of {@link #text}; empty for anything else. */
        public static Optional<RestoreLock> parse(String text) {
            Matcher parts = TEXT.matcher(text);
            return parts.matches()
                    ? Optional.of(new RestoreLock(parts.group(1), parts.group(2), parts.group(3)))
                    : Optional.empty();
        }

        /** Returns the annotation's value. */
        public String text() {
            return restore + "/" + uid + "/" + token;
        }
    }

    /**
     * Assigns pod roles according to how the owner scales a cluster. A pod without a role is not injected: it starts empty
     * and joins.
     */
    static final class RoleAssignment {
        private RoleAssignment() {}

        /** Restores all pods from the snapshot, because nothing adds members to a plain StatefulSet. */
        static List<PodRole> ofStaticSet(List<String> pods) {
            return pods.stream().map(pod -> new PodRole(pod, Role.MEMBER)).toList();
        }

        /**
         * Assigns roles for etcd-operator with a StatefulSet. A ConfigMap lists the current replicas as the initial
         * cluster; if there are several, all are restored. The other pods join one by one and must not find old data.
         *
         * @param pods all desired pods, by ordinal
         * @param initial the current initial cluster; empty if there is none yet
         * @param withData pods that exist or have a volume
         */
        static List<PodRole> ofOperatorSet(List<String> pods, Set<String> initial, Set<String> withData) {
            if (initial.size() <= 1) {
                return seedAndJoiners(pods, withData);
            }
            var roles = new ArrayList<PodRole>();
            for (String pod : pods) {
                if (initial.contains(pod)) {
                    roles.add(new PodRole(pod, Role.MEMBER));
                } else if (withData.contains(pod)) {
                    roles.add(new PodRole(pod, Role.JOINER));
                }
            }
            return List.copyOf(roles);
        }

        /**
         * Assigns roles for etcd-operator with bare pods. The first pod always lists only itself, and the operator creates
         * no other pod without a quorum.
         */
        static List<PodRole> ofBarePods(List<String> pods, Set<String> withData) {
            return seedAndJoiners(pods, withData);
        }

        private static List<PodRole> seedAndJoiners(List<String> pods, Set<String> withData) {
            var roles = new ArrayList<PodRole>();
            for (int i = 0; i < pods.size(); i++) {
                if (i == 0) {
                    roles.add(new PodRole(pods.get(i), Role.SEED));
                } else if (withData.contains(pods.get(i))) {
                    roles.add(new PodRole(pods.get(i), Role.JOINER));
                }
            }
            return List.copyOf(roles);
        }
    }
}
