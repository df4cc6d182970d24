package dev.rekindle.api.backup;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Whether the snapshot is compared with other members. */
public enum MemberComparison {
    /** Compares. The backup fails if its source member differs. */
    @JsonProperty("Compare")
    COMPARE,
    /** Skips the comparison, which reads other members' databases. */
    @JsonProperty("Skip")
    SKIP
}
