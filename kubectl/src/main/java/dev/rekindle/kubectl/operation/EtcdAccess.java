package dev.rekindle.kubectl.operation;

import static java.util.Objects.requireNonNullElse;

import dev.rekindle.api.EtcdAuth;
import dev.rekindle.api.EtcdTls;
import dev.rekindle.api.KnownOwner;
import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.api.restore.TargetMode;
import dev.rekindle.kubectl.cluster.EtcdRef;
import dev.rekindle.kubectl.failure.PluginException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How the controller connects to an etcd. It detects what is absent. */
public record EtcdAccess(
        @Nullable String container,
        @Nullable EtcdTls tls,
        @Nullable EtcdAuth auth) {
    private static final String DEFAULT_CONTAINER = "etcd";

    /** Returns the etcd of a source; empty if the source lists URLs, or names an unknown owner. */
    public static Optional<EtcdRef> etcdOf(BackupSource source) {
        BackupSource.OwnerSource owner = source.owner();
        if (owner != null) {
            return EtcdRef.Kind.ofOwner(owner.apiVersion(), owner.kind()).map(kind -> new EtcdRef(kind, owner.name()));
        }
        return source.statefulSet() != null
                ? Optional.of(new EtcdRef(
                        EtcdRef.Kind.STATEFUL_SET, source.statefulSet().name()))
                : Optional.ofNullable(source.etcdCluster())
                        .map(cluster -> new EtcdRef(EtcdRef.Kind.ETCD_CLUSTER, cluster.name()));
    }

    /** Fills the absent settings from another resource's source. */
    public EtcdAccess withDefaults(BackupSource other) {
        return new EtcdAccess(
                container != null
                        ? container
                        : other.statefulSet() != null
                                ? other.statefulSet().container()
                                : other.owner() != null ? other.owner().container() : null,
                tls == null ? other.tls() : tls,
                auth == null ? other.auth() : auth);
    }

    /** Makes a restore set the user's password to the one in the Secret. */
    public EtcdAccess withPasswordReset() {
        if (auth == null) {
            throw PluginException.usage(
                    "a password reset needs a Secret with the user and the new password",
                    "repeat the command with --auth-secret SECRET");
        }
        return new EtcdAccess(container, tls, new EtcdAuth(auth.secret(), true));
    }

    public BackupSource source(EtcdRef etcd) {
        return switch (etcd.kind()) {
            case DEPLOYMENT, COZYSTACK -> {
                KnownOwner owner = etcd.kind().owner().orElseThrow();
                yield new BackupSource(
                        null,
                        null,
                        null,
                        tls,
                        auth,
                        new BackupSource.OwnerSource(
                                owner.apiVersion(),
                                owner.kind(),
                                etcd.name(),
                                requireNonNullElse(container, DEFAULT_CONTAINER)));
            }
            case ETCD_CLUSTER ->
                new BackupSource(new BackupSource.EtcdClusterSource(etcd.name()), null, null, tls, auth);
            case STATEFUL_SET ->
                new BackupSource(
                        null,
                        new BackupSource.StatefulSetSource(
                                etcd.name(), requireNonNullElse(container, DEFAULT_CONTAINER)),
                        null,
                        tls,
                        auth);
        };
    }

    public RestoreTarget target(EtcdRef etcd) {
        return switch (etcd.kind()) {
            case DEPLOYMENT, COZYSTACK -> {
                KnownOwner owner = etcd.kind().owner().orElseThrow();
                yield new RestoreTarget(
                        null,
                        null,
                        new RestoreTarget.OwnerTarget(
                                owner.apiVersion(),
                                owner.kind(),
                                etcd.name(),
                                requireNonNullElse(container, DEFAULT_CONTAINER)),
                        List.of(),
                        tls,
                        auth);
            }
            case ETCD_CLUSTER ->
                new RestoreTarget(
                        new RestoreTarget.EtcdClusterTarget(etcd.name(), TargetMode.EXISTING, null),
                        null,
                        null,
                        List.of(),
                        tls,
                        auth);
            case STATEFUL_SET ->
                new RestoreTarget(
                        null,
                        new RestoreTarget.StatefulSetTarget(
                                etcd.name(), requireNonNullElse(container, DEFAULT_CONTAINER)),
                        null,
                        List.of(),
                        tls,
                        auth);
        };
    }
}
