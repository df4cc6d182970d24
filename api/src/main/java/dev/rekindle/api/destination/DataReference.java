package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.DnsName;
import dev.rekindle.api.schema.Formats;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A key of a Secret or ConfigMap in Rekindle's namespace. */
@ApiObject
public record DataReference(
        @JsonPropertyDescription("Name of the object in Rekindle's namespace. Example: store-ca.") @Required @DnsName
        String name,

        @JsonPropertyDescription("Key within the object. Example: ca.crt.")
        @Required
        @Pattern(Formats.DATA_KEY) @Size(min = 1, max = 253) String key) {}
