package dev.rekindle.recovery.objects;

import java.util.Comparator;

/**
 * Identifies an object.
 *
 * @param resource plural and group, such as {@code deployments.apps}
 * @param namespace empty for a cluster-scoped object
 */
record ObjectName(String resource, String namespace, String name) implements Comparable<ObjectName> {
    static final String NAMESPACES = "namespaces";
    static final String CRDS = "customresourcedefinitions.apiextensions.k8s.io";
    static final String VOLUMES = "persistentvolumes";
    static final String CLAIMS = "persistentvolumeclaims";
    static final String SECRETS = "secrets";
    static final String CONFIG_MAPS = "configmaps";
    static final String ACCOUNTS = "serviceaccounts";
    static final String SERVICES = "services";
    static final String PODS = "pods";
    static final String JOBS = "jobs.batch";
    static final String RBAC = ".rbac.authorization.k8s.io";

    private static final Comparator<ObjectName> ORDER = Comparator.comparing(ObjectName::resource)
            .thenComparing(ObjectName::namespace)
            .thenComparing(ObjectName::name);

    static ObjectName global(String resource, String name) {
        return new ObjectName(resource, "", name);
    }

    boolean is(String other) {
        return resource.equals(other);
    }

    @Override
    public int compareTo(ObjectName other) {
        return ORDER.compare(this, other);
    }

    /** Returns the name as kubectl takes it. */
    @Override
    public String toString() {
        return resource + "/" + name;
    }
}
