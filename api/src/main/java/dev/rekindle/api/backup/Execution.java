package dev.rekindle.api.backup;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Where a backup runs. */
public enum Execution {
    /** In the controller, which runs a few at a time and queues the rest. */
    @JsonProperty("InProcess")
    IN_PROCESS,
    /** In a Job for each attempt, in Rekindle's namespace. */
    @JsonProperty("Job")
    JOB
}
