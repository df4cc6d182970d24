package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How to handle existing data. */
public enum ExistingData {
    /** The restore is refused. */
    @JsonProperty("Refuse")
    REFUSE,
    /** The data is moved aside on its volume, and kept until a user deletes it. */
    @JsonProperty("Archive")
    ARCHIVE
}
