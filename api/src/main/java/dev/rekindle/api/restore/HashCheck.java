package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Whether a snapshot without a manifest needs the SHA-256 that etcd puts at its end. */
public enum HashCheck {
    /** The restore is refused if the hash is missing or wrong. */
    @JsonProperty("Required")
    REQUIRED,
    /** For the db file of a stopped member, which has no hash. Pages and keys are still verified. */
    @JsonProperty("Skip")
    SKIP
}
