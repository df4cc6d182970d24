package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonProperty;

/** What happens if the restored data does not boot. */
public enum Rollback {
    /** The old data is moved back. */
    @JsonProperty("Automatic")
    AUTOMATIC,
    /** Everything is left in place for inspection. */
    @JsonProperty("Never")
    NEVER
}
