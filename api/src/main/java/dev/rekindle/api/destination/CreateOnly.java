package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How overwriting an object is prevented. */
public enum CreateOnly {
    /** The store rejects the write atomically. */
    @JsonProperty("Native")
    NATIVE,
    /** Rekindle checks before and after the write. For stores that ignore If-None-Match. */
    @JsonProperty("HeadGuard")
    HEAD_GUARD
}
