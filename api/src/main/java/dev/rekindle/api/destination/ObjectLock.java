package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;

/** Object lock, counted from the start of a backup. */
@ApiObject
public record ObjectLock(
        @JsonPropertyDescription(
                "Governance: users with a special permission can remove the lock. Compliance: nobody can until it expires.")
        @Required
        Mode mode,

        @JsonPropertyDescription("Lock duration in days. Example: 30.") @Required @Min(1) @Max(36500) int days) {

    /** Who can remove the lock. */
    public enum Mode {
        /** Users with a special permission. */
        @JsonProperty("Governance")
        GOVERNANCE,
        /** Nobody. */
        @JsonProperty("Compliance")
        COMPLIANCE
    }
}
