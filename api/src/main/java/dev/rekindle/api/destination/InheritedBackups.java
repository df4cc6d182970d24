package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Whether a namespace gets the backups of an earlier namespace with its name. */
public enum InheritedBackups {
    /** It does, as after the loss of a namespace or a cluster. */
    @JsonProperty("Allowed")
    ALLOWED,
    /** It does not, since the name may have gone to somebody else. */
    @JsonProperty("Refused")
    REFUSED
}
