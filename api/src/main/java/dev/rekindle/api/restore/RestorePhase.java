package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A summary of the conditions, for {@code kubectl get}. */
public enum RestorePhase {
    /** Not processed yet. */
    @JsonProperty("Pending")
    PENDING,
    /** Another restore has locked the target, or the target does not exist yet. */
    @JsonProperty("Waiting")
    WAITING,
    /** Preflight checks are running; nothing has been changed. */
    @JsonProperty("Preflight")
    PREFLIGHT,
    /** The target is locked, and its pods are restoring the snapshot. */
    @JsonProperty("Restoring")
    RESTORING,
    /** etcd is running, and its hashes are being verified. */
    @JsonProperty("Proving")
    PROVING,
    /** The old data is being moved back. */
    @JsonProperty("RollingBack")
    ROLLING_BACK,
    /** The old data is in service again. */
    @JsonProperty("RolledBack")
    ROLLED_BACK,
    /** The restored data is verified and in service, or a dry run has passed. */
    @JsonProperty("Completed")
    COMPLETED,
    /** Preflight failed; nothing was changed. */
    @JsonProperty("Refused")
    REFUSED,
    /** Cancelled by the user. */
    @JsonProperty("Cancelled")
    CANCELLED,
    /** The restore failed; the message describes the state of the target. */
    @JsonProperty("Failed")
    FAILED
}
