package dev.rekindle.api.backup;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Which members are contacted. */
public enum MemberDiscovery {
    /** The listed URLs and the client URLs that members advertise. */
    @JsonProperty("Advertised")
    ADVERTISED,
    /** Only the listed URLs. */
    @JsonProperty("NamedOnly")
    NAMED_ONLY
}
