package dev.rekindle.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.DnsName;
import io.fabric8.generator.annotation.Required;

/** A reference to a Secret in the resource's namespace, or in Rekindle's namespace for a cluster-scoped resource. */
@ApiObject
public record SecretReference(
        @JsonPropertyDescription(
                "Name of the Secret, in this resource's namespace or, for a cluster-scoped resource, in Rekindle's. Example: prod-client-tls.")
        @Required
        @DnsName
        String name) {}
