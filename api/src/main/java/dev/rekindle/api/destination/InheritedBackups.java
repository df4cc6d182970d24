package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Whether a namespace gets the backups of an earlier namespace with its name. */
public enum InheritedBackups {
    /** Allowed, for example to recover a lost namespace or cluster. */
    @JsonProperty("Allowed")
    ALLOWED,
    /** Refused, because the name may have passed to another team. */
    @JsonProperty("Refused")
    REFUSED
}
