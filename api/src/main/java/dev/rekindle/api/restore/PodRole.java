package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.DnsName;
import io.fabric8.generator.annotation.Required;

/** A pod's role in a restore. */
@ApiObject
public record PodRole(
        @JsonPropertyDescription("Name of the pod. Example: prod-0.") @Required @DnsName
        String pod,

        @JsonPropertyDescription(
                "Seed restores a single-member cluster, Member restores with the full initial cluster, Joiner starts empty and joins.")
        @Required
        Role role) {}
