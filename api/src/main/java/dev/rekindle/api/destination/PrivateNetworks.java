package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Whether a store may have a private address. */
public enum PrivateNetworks {
    /** Public addresses only. */
    @JsonProperty("Refused")
    REFUSED,
    /** Also RFC 1918, RFC 4193 and RFC 6598 addresses. Cloud metadata services are always blocked. */
    @JsonProperty("Allowed")
    ALLOWED
}
