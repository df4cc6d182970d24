package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Whether a store may be reached without TLS. */
public enum PlainHttp {
    /** Never. */
    @JsonProperty("Refused")
    REFUSED,
    /** Explicitly allowed by an administrator. */
    @JsonProperty("Allowed")
    ALLOWED
}
