package dev.rekindle.api.internal;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A probe that is removed from the etcd container during a restore, and is back before the restore completes. */
public enum LiftedProbe {
    /** {@code readinessProbe}. */
    @JsonProperty("Readiness")
    READINESS,
    /** {@code startupProbe}. */
    @JsonProperty("Startup")
    STARTUP
}
