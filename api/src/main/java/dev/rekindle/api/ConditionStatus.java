package dev.rekindle.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The status of a condition. */
public enum ConditionStatus {
    /** The condition is met. */
    @JsonProperty("True")
    TRUE,
    /** The condition is not met. */
    @JsonProperty("False")
    FALSE,
    /** Not determined yet. */
    @JsonProperty("Unknown")
    UNKNOWN
}
