package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How to handle a snapshot of a different cluster. */
public enum ForeignCluster {
    /** The restore is refused. */
    @JsonProperty("Refuse")
    REFUSE,
    /** The snapshot is restored anyway. */
    @JsonProperty("Allow")
    ALLOW
}
