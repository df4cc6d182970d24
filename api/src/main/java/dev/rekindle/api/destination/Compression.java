package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How snapshots are compressed, before any encryption. */
public enum Compression {
    /** No compression. */
    @JsonProperty("None")
    NONE,
    /** Multi-member gzip, compressed in parallel. */
    @JsonProperty("Gzip")
    GZIP
}
