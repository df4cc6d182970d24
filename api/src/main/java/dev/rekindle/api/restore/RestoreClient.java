package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.DnsName;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** A workload that uses the restored etcd, and is stopped meanwhile. */
@ApiObject
public record RestoreClient(
        @JsonPropertyDescription("Deployment or StatefulSet. Example: Deployment.")
        @Required
        @Size(max = 11) @ValidationRule(
                value = "self in ['Deployment', 'StatefulSet']",
                message = "must be Deployment or StatefulSet",
                reason = "FieldValueInvalid")
        String kind,

        @JsonPropertyDescription("Name of the object in this namespace. Example: kube-apiserver.") @Required @DnsName
        String name) {}
