package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Whether the restored cluster gets a bootstrap guard. */
public enum GuardChoice {
    /** If its owner would bootstrap a new cluster from a member without data. */
    @JsonProperty("Auto")
    AUTO,
    /** This restore creates no guard. */
    @JsonProperty("Never")
    NEVER
}
