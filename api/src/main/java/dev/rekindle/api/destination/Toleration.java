package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Formats;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** A toleration, as in a pod spec. */
@ApiObject
@ValidationRule(
        value = "has(self.key) || self.operator == 'Exists'",
        message = "a toleration without a key needs operator: Exists, and tolerates every taint",
        reason = "FieldValueInvalid",
        fieldPath = ".key")
@ValidationRule(
        value = "!has(self.value) || self.operator == 'Equal'",
        message = "value requires operator: Equal",
        reason = "FieldValueInvalid",
        fieldPath = ".value")
public record Toleration(
        @JsonPropertyDescription(
                "Key of the taint. Matches all keys if unset. Example: node-role.kubernetes.io/control-plane.")
        @Pattern(Formats.LABEL_KEY) @Size(min = 1, max = 317) @Nullable String key,

        @JsonPropertyDescription("Equal matches key and value; Exists matches only the key.") @Default("Equal")
        Operator operator,

        @JsonPropertyDescription("Value of the taint. Example: etcd.")
        @Pattern(Formats.LABEL_VALUE) @Size(max = 63) @Nullable String value,

        @JsonPropertyDescription("Effect of the taint. Matches all effects if unset.") @Nullable Effect effect) {

    /** How the taint is compared. */
    public enum Operator {
        /** Key and value. */
        @JsonProperty("Equal")
        EQUAL,
        /** Only the key. */
        @JsonProperty("Exists")
        EXISTS
    }

    /** The effect of a taint on pods that do not tolerate it. */
    public enum Effect {
        /** They are not scheduled on the node. */
        @JsonProperty("NoSchedule")
        NO_SCHEDULE,
        /** The scheduler avoids the node. */
        @JsonProperty("PreferNoSchedule")
        PREFER_NO_SCHEDULE,
        /** They are evicted. */
        @JsonProperty("NoExecute")
        NO_EXECUTE
    }

    public Toleration {
        operator = Absent.or(operator, Operator.EQUAL);
    }
}
