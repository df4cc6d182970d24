package dev.rekindle.console.page;

import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.console.session.Permission;
import dev.rekindle.kubectl.cluster.EtcdRef;
import dev.rekindle.kubectl.view.ClusterStatus;
import java.util.Optional;

/**
 * An etcd in a namespace. As in a store, its name identifies it; the kind says what runs it.
 *
 * @param kind an {@link EtcdRef.Kind}, {@code endpoints}, or another owner's kind in lower case
 */
public record EtcdId(String namespace, String kind, String name) {

    /** The cluster's own etcd. */
    public static final EtcdId CONTROL_PLANE = new EtcdId(ControlPlaneNames.NAMESPACE, "nodes", ControlPlaneNames.ETCD);

    /** Parses {@code KIND/NAME} or {@code control-plane}. */
    public static EtcdId of(String namespace, String etcd) {
        if (etcd.equals(ControlPlaneNames.ETCD)) {
            return CONTROL_PLANE;
        }
        int slash = etcd.indexOf('/');
        return new EtcdId(namespace, etcd.substring(0, Math.max(0, slash)), etcd.substring(slash + 1));
    }

    public static EtcdId inPath(Visit visit) {
        return new EtcdId(visit.parameter("namespace"), visit.parameter("kind"), visit.parameter("name"));
    }

    /** Returns the object that runs the etcd; empty for URLs and unknown owners. */
    public Optional<EtcdRef> workload() {
        return EtcdRef.Kind.of(kind).map(known -> new EtcdRef(known, name));
    }

    public boolean isControlPlane() {
        return equals(CONTROL_PLANE);
    }

    public boolean isSameAs(String etcd) {
        return of(namespace, etcd).name().equals(name);
    }

    /** Returns its state; empty if the namespace has no trace of it. */
    public Optional<ClusterStatus.Etcd> readStatus(Visit visit) {
        return visit.readStatus(Optional.of(namespace)).etcds().stream()
                .filter(etcd -> isSameAs(etcd.etcd()))
                .findFirst();
    }

    /** Corrects the kind, which a backup that was discovered in a store can only guess. */
    public EtcdId withKindOf(Optional<ClusterStatus.Etcd> status) {
        return status.map(etcd -> of(namespace, etcd.etcd())).orElse(this);
    }

    /** Returns a verb that admission checks on the etcd itself, such as {@code backup}. */
    public Permission permission(String verb) {
        return EtcdRef.Kind.of(kind)
                .map(known -> new Permission(verb, known.group(), known.plural(), namespace, name))
                .orElseGet(() -> Permission.of(verb, "etcdendpoints", namespace, name));
    }

    /** Returns the path of its page. */
    public String path() {
        return Links.path("etcds", namespace, kind, name);
    }

    @Override
    public String toString() {
        return isControlPlane() ? name : kind + "/" + name;
    }
}
