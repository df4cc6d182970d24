package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How to handle a full etcd-druid snapshot that has later delta snapshots. */
public enum MissingIncrements {
    /** The restore is refused and reports how much would be missing. */
    @JsonProperty("Refuse")
    REFUSE,
    /** The full snapshot is restored without the deltas. */
    @JsonProperty("Allow")
    ALLOW
}
