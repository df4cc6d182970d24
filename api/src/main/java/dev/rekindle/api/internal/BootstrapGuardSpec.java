package dev.rekindle.api.internal;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.DnsLabel;
import dev.rekindle.api.schema.Formats;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The guarded cluster and its members. */
@ApiObject
@ValidationRule(
        value = "self.owner == oldSelf.owner && self.container == oldSelf.container",
        message = "owner and container cannot be changed; only initialCluster can",
        reason = "FieldValueForbidden",
        fieldPath = ".owner")
@ValidationRule(
        value = "has(self.owner.uid)",
        message = "owner.uid is required, otherwise the guard would block a new cluster with the same name",
        reason = "FieldValueRequired",
        fieldPath = ".owner")
public record BootstrapGuardSpec(
        @JsonPropertyDescription("The guarded cluster, including its UID.") @Required
        PodOwner owner,

        @JsonPropertyDescription("Name of the etcd container. Example: etcd.") @Required @DnsLabel
        String container,

        @JsonPropertyDescription(
                "All members, for ETCD_INITIAL_CLUSTER. If unset, the owner's value is kept. Example: prod-0=https://prod-0.prod:2380.")
        @Pattern(Formats.INITIAL_CLUSTER) @Size(min = 1, max = 8192) @Nullable String initialCluster) {}
