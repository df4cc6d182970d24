package dev.rekindle.api.internal;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.DnsLabel;
import dev.rekindle.api.schema.DnsName;
import dev.rekindle.api.schema.Formats;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** Assigns roles to pods. Contains no image, bucket or credentials. */
@ApiObject
@ValidationRule(
        value = "self == oldSelf",
        message = "a RestoreInjection cannot be changed; delete it and create another",
        reason = "FieldValueForbidden")
@ValidationRule(
        value = "!has(self.roles) || self.roles.all(one, one.pod in self.podNames)",
        message = "roles contains a pod that is not in podNames",
        reason = "FieldValueInvalid",
        fieldPath = ".roles")
@ValidationRule(
        value = "!has(self.heldPods) || self.heldPods.all(one, one in self.podNames)",
        message = "heldPods contains a pod that is not in podNames",
        reason = "FieldValueInvalid",
        fieldPath = ".heldPods")
public record RestoreInjectionSpec(
        @JsonPropertyDescription("Name of the EtcdRestore in this namespace. Example: prod-after-outage.")
        @Required
        @DnsName
        String restore,

        @JsonPropertyDescription(
                "Unique token of this restore, also used as the restored cluster's token. Example: 7f3k2m9q-prod.")
        @Required
        @Pattern(Formats.TOKEN) @Size(min = 1, max = 63) String token,

        @JsonPropertyDescription("Name of the etcd container. Example: etcd.") @Required @DnsLabel
        String container,

        @JsonPropertyDescription("Pods to inject, including the dry-run pod that tests the injection. Example: prod-0.")
        @Required
        @Size(min = 1, max = 16) List<@Pattern(Formats.DNS_NAME) @Size(min = 1, max = 253) String> podNames,

        @JsonPropertyDescription("Role of each pod. Unlisted pods have the role Member.") @Size(max = 16) List<OrderedPod> roles,

        @JsonPropertyDescription("Owner of the pods.") @Required
        PodOwner owner,

        @JsonPropertyDescription("Secret with the ticket, in this namespace. Example: prod-after-outage-ticket.")
        @Required
        @DnsName
        String ticketSecret,

        @JsonPropertyDescription(
                "Probes to remove from the etcd container. Otherwise the owner could wait for the first member to be ready while that member waits for a quorum. Example: Readiness.")
        @Size(max = 2) List<LiftedProbe> liftedProbes,

        @JsonPropertyDescription(
                "Pods that cannot be created while this injection exists, because they would join a member whose restored data is not verified yet. Example: prod-1.")
        @Size(max = 16) List<@Pattern(Formats.DNS_NAME) @Size(min = 1, max = 253) String> heldPods,

        @JsonPropertyDescription("Additional options of restore-localize. Example: --etcd-data-dir=/var/lib/data.")
        @Size(max = 8) List<@Pattern(Formats.LOCALIZE_OPTION) @Size(min = 1, max = 8192) String> options) {
    public RestoreInjectionSpec {
        podNames = Absent.list(podNames);
        roles = Absent.list(roles);
        liftedProbes = Absent.list(liftedProbes);
        heldPods = Absent.list(heldPods);
        options = Absent.list(options);
    }

    /** Creates a spec without {@code options}. */
    public RestoreInjectionSpec(
            String restore,
            String token,
            String container,
            List<String> podNames,
            List<OrderedPod> roles,
            PodOwner owner,
            String ticketSecret,
            List<LiftedProbe> liftedProbes,
            List<String> heldPods) {
        this(restore, token, container, podNames, roles, owner, ticketSecret, liftedProbes, heldPods, List.of());
    }

    /** Creates a spec without {@code heldPods}. */
    public RestoreInjectionSpec(
            String restore,
            String token,
            String container,
            List<String> podNames,
            List<OrderedPod> roles,
            PodOwner owner,
            String ticketSecret,
            List<LiftedProbe> liftedProbes) {
        this(restore, token, container, podNames, roles, owner, ticketSecret, liftedProbes, List.of());
    }
}
