package dev.rekindle.api.backup;

import com.fasterxml.jackson.annotation.JsonProperty;

/** What happens to the stored object when its resource is deleted. */
public enum DeletionPolicy {
    /** The object is kept. */
    @JsonProperty("Retain")
    RETAIN,
    /** This exact object version and its manifest are deleted. */
    @JsonProperty("Delete")
    DELETE
}
