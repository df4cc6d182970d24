package dev.rekindle.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.DnsName;
import io.fabric8.generator.annotation.Required;

/** A reference to an {@code EtcdBackupDestination}, the only way for a namespaced resource to select a store. */
@ApiObject
public record DestinationReference(
        @JsonPropertyDescription("Name of an EtcdBackupDestination that this namespace may use. Example: offsite.")
        @Required
        @DnsName
        String name) {}
