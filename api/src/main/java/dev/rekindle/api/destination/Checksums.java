package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How corruption in transit and at rest is detected. */
public enum Checksums {
    /** The store checks a CRC32C of each part and of the whole object. */
    @JsonProperty("Strict")
    STRICT,
    /** Rekindle reads the object back. For stores without additional checksums. */
    @JsonProperty("Compatible")
    COMPATIBLE
}
