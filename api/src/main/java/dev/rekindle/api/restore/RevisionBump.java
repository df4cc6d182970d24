package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** How much to increase the revision, so that watchers never see it decrease. */
@ApiObject
@ValidationRule(
        value = "has(self.amount) == (self.mode == 'Fixed')",
        message = "amount must be set if and only if mode is Fixed",
        reason = "FieldValueInvalid",
        fieldPath = ".amount")
public record RevisionBump(
        @JsonPropertyDescription(
                "Auto: past the highest revision observed for this cluster, or by 1,000,000,000. Fixed: by amount. None: no bump; watching clients must then be restarted.")
        @Default("Auto")
        Mode mode,

        @JsonPropertyDescription("Amount to add, for mode: Fixed. Example: 1000000000.")
        @Min(1) @Max(1_000_000_000_000_000d) @Nullable Long amount) {

    public RevisionBump {
        mode = Absent.or(mode, Mode.AUTO);
    }

    /** How the amount is chosen. */
    public enum Mode {
        /** From the observed revisions. */
        @JsonProperty("Auto")
        AUTO,
        /** By the user. */
        @JsonProperty("Fixed")
        FIXED,
        /** The revision is not increased. */
        @JsonProperty("None")
        NONE
    }
}
