package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Formats;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The namespaces that may use a destination. There is no default, so that access is a deliberate choice. */
@ApiObject
@ValidationRule(
        value = "has(self.names) == (self.from == 'Names')",
        message = "names must be set if and only if from is Names",
        reason = "FieldValueInvalid",
        fieldPath = ".names")
@ValidationRule(
        value = "has(self.matchLabels) == (self.from == 'Labels')",
        message = "matchLabels must be set if and only if from is Labels",
        reason = "FieldValueInvalid",
        fieldPath = ".matchLabels")
public record NamespaceAccess(
        @JsonPropertyDescription("How namespaces are selected.") @Required
        From from,

        @JsonPropertyDescription("Namespace names, for from: Names. Example: team-a.") @Size(min = 1, max = 128) List<@Pattern(Formats.DNS_LABEL) @Size(min = 1, max = 63) String> names,

        @JsonPropertyDescription(
                "Labels that a namespace must all have, for from: Labels. Example: rekindle.dev/destination: offsite.")
        @Nullable Map<String, @Size(max = 63) String> matchLabels) {

    /** How namespaces are chosen. */
    public enum From {
        /** All namespaces. */
        @JsonProperty("All")
        ALL,
        /** By name. */
        @JsonProperty("Names")
        NAMES,
        /** By label. */
        @JsonProperty("Labels")
        LABELS
    }

    public NamespaceAccess {
        // Absent only for a value of a later release, which must not grant access to everyone.
        from = Absent.or(from, From.NAMES);
        names = Absent.list(names);
        matchLabels = matchLabels == null ? null : new TreeMap<>(matchLabels);
    }
}
