package dev.rekindle.kubectl.install;

import dev.rekindle.kubectl.cluster.Cluster;

/** Identifies a Kubernetes object. The namespace is empty for a cluster-scoped one. */
record ObjectId(ObjectKind kind, String namespace, String name) {
    static final ObjectId SYSTEM_NAMESPACE = ObjectKind.NAMESPACE.named("", Cluster.SYSTEM_NAMESPACE);
    static final ObjectId CONTROLLER = ObjectKind.DEPLOYMENT.named(Cluster.SYSTEM_NAMESPACE, "rekindle-controller");

    @Override
    public String toString() {
        return kind.name() + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
    }
}
