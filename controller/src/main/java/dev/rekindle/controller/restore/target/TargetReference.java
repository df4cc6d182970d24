package dev.rekindle.controller.restore.target;

/** Identifies the target of a restore, which is in the restore's namespace. */
public record TargetReference(String apiVersion, String kind, String namespace, String name) {

    /** Formats the target for a status, such as {@code EtcdCluster/prod}. */
    public String text() {
        return kind + "/" + name;
    }
}
