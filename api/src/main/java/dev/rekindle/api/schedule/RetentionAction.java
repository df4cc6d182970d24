package dev.rekindle.api.schedule;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The retention decision for one backup. */
public enum RetentionAction {
    /** The backup is within retention. */
    @JsonProperty("Keep")
    KEEP,
    /** The backup is past retention or cannot be assessed, but is kept for now. */
    @JsonProperty("Hold")
    HOLD,
    /** The backup is deleted after the next backup, if it is still past retention. */
    @JsonProperty("Candidate")
    CANDIDATE,
    /** The backup and its object are deleted now. */
    @JsonProperty("Delete")
    DELETE
}
