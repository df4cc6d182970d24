package dev.rekindle.controller.restore.target;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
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
        if (target.etcdCluster() != null) {
            return new OperatorTarget(reads, reference, target.etcdCluster()).observe(target.roles());
        }
        if (target.statefulSet() != null) {
            return new UnownedStatefulSet(reads, reference, target.statefulSet().container()).observe(target.roles());
        }
        if (target.owner() != null) {
            return new CustomOwnerTarget(reads, reference, target.owner().container()).observe(target.roles());
        }
        throw new IllegalArgumentException("target must set etcdCluster, statefulSet or owner");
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
}
