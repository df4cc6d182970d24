package dev.rekindle.api;

import java.util.Optional;
import java.util.stream.Stream;

/** The kinds in {@code source.owner} and {@code target.owner} whose pods Rekindle finds by itself. */
public enum KnownOwner {
    /** A Deployment with one replica. */
    DEPLOYMENT("apps/v1", "Deployment", "deployments"),
    /** An EtcdCluster of cozystack's etcd-operator. */
    COZYSTACK("etcd-operator.cozystack.io/v1alpha2", "EtcdCluster", "etcdclusters");

    private final String apiVersion;
    private final String kind;
    private final String plural;

    KnownOwner(String apiVersion, String kind, String plural) {
        this.apiVersion = apiVersion;
        this.kind = kind;
        this.plural = plural;
    }

    /** Finds an owner by its API version and kind. */
    public static Optional<KnownOwner> of(String apiVersion, String kind) {
        return Stream.of(values())
                .filter(one -> one.apiVersion.equals(apiVersion) && one.kind.equals(kind))
                .findFirst();
    }

    /** Returns the group and version. */
    public String apiVersion() {
        return apiVersion;
    }

    /** Returns the kind, without its group. */
    public String kind() {
        return kind;
    }

    /** Returns the name of the resource in paths and roles. */
    public String plural() {
        return plural;
    }

    /** Returns the kind as kubectl accepts it: with its group, if another operator has the same kind. */
    public String qualifiedKind() {
        return this == COZYSTACK ? kind + "." + apiVersion.substring(0, apiVersion.indexOf('/')) : kind;
    }
}
