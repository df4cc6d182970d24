package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Whether an object needs a manifest. */
public enum ManifestNeed {
    /** Without one, the restore is refused. */
    @JsonProperty("Required")
    REQUIRED,
    /** For snapshots taken by other tools. Checks that need a manifest are skipped. */
    @JsonProperty("Optional")
    OPTIONAL
}
