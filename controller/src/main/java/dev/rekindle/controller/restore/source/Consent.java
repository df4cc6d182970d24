package dev.rekindle.controller.restore.source;

/**
 * What the user allows for a snapshot from another tool.
 *
 * @param withoutHash the trailing SHA-256 may be missing
 * @param withoutIncrements later incremental snapshots of etcd-druid may be skipped
 */
record Consent(boolean withoutHash, boolean withoutIncrements) {
    static final Consent NONE = new Consent(false, false);
}
