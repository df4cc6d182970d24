package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How the target is created. */
public enum TargetMode {
    /** It already exists. */
    @JsonProperty("Existing")
    EXISTING,
    /** The restore waits for someone else to create it. */
    @JsonProperty("Awaited")
    AWAITED,
    /** Rekindle creates it from the template. */
    @JsonProperty("Created")
    CREATED
}
