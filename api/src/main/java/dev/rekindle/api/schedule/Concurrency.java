package dev.rekindle.api.schedule;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * What happens when a backup is due while an earlier one is running. Replacing the earlier one is not offered: backups
 * that take longer than their interval would never complete.
 */
public enum Concurrency {
    /** It waits. If several are waiting, only the newest is taken. */
    @JsonProperty("Forbid")
    FORBID,
    /** Both run concurrently. */
    @JsonProperty("Allow")
    ALLOW
}
