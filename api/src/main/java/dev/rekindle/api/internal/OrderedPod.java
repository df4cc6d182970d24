package dev.rekindle.api.internal;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.DnsName;
import io.fabric8.generator.annotation.Required;

/** A pod's role in a RestoreInjection. */
@ApiObject
public record OrderedPod(
        @JsonPropertyDescription("Name of the pod. Example: prod-0.") @Required @DnsName
        String pod,

        @JsonPropertyDescription(
                "Seed restores a single-member cluster, Member restores with the full initial cluster, Joiner starts empty and joins, Rollback reverts the restore.")
        @Required
        OrderedRole role) {}
