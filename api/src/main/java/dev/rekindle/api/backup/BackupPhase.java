package dev.rekindle.api.backup;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A summary of the conditions, for {@code kubectl get}. */
public enum BackupPhase {
    /** Not processed yet. */
    @JsonProperty("Pending")
    PENDING,
    /** Waiting for other backups. */
    @JsonProperty("Queued")
    QUEUED,
    /** The snapshot is being taken, verified and stored. */
    @JsonProperty("Running")
    RUNNING,
    /** An attempt failed and will be retried. */
    @JsonProperty("Retrying")
    RETRYING,
    /** The object is stored and verified. */
    @JsonProperty("Completed")
    COMPLETED,
    /** There will be no further attempt. */
    @JsonProperty("Failed")
    FAILED,
    /** The resource is being deleted according to its deletion policy. */
    @JsonProperty("Deleting")
    DELETING
}
