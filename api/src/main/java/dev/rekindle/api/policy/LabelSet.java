package dev.rekindle.api.policy;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;
import java.util.TreeMap;

/** A label selector. */
@ApiObject
public record LabelSet(
        @JsonPropertyDescription("Labels that must all match. Example: app.kubernetes.io/name: etcd.")
        @Required
        @ValidationRule(
                value = "self.size() > 0",
                message = "set at least one label, because an empty selector would match every StatefulSet",
                reason = "FieldValueInvalid")
        Map<String, @Size(max = 63) String> matchLabels) {

    public LabelSet {
        matchLabels = new TreeMap<>(matchLabels);
    }
}
