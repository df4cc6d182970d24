package dev.rekindle.api.internal;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.DnsName;
import dev.rekindle.api.schema.Formats;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** The controller in the pods' owner references. */
@ApiObject
public record PodOwner(
        @JsonPropertyDescription("Kind of the owner. Example: StatefulSet.")
        @Required
        @Pattern(Formats.KIND) @Size(min = 1, max = 63) String kind,

        @JsonPropertyDescription("Name of the owner. Example: prod.") @Required @DnsName
        String name,

        @JsonPropertyDescription(
                "UID of the owner; absent if it does not exist yet. Example: 0b7c3a52-5d0e-4c7b-9a39-3f5f2f0d8c11.")
        @Size(min = 1, max = 63) @Nullable String uid) {}
