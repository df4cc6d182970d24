package dev.rekindle.api.backup;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Whether the members' hashes are compared with the snapshot's. */
public enum MemberComparison {
    /** Compares every member's HashKV. The backup fails if its source member differs. */
    @JsonProperty("Compare")
    COMPARE,
    /** Skips the comparison, which reads every member's database. */
    @JsonProperty("Skip")
    SKIP
}
