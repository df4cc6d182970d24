package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Whether an etcd is backed up before a restore replaces its data. */
public enum BackupBefore {
    /** Without that backup the restore fails, and touches nothing. */
    @JsonProperty("Required")
    REQUIRED,
    /** Without that backup the restore continues with a warning. */
    @JsonProperty("Preferred")
    PREFERRED,
    /** No backup is taken. */
    @JsonProperty("Never")
    NEVER
}
