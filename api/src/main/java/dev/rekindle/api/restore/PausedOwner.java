package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.DnsLabel;
import dev.rekindle.api.schema.DnsName;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An owner of clients that would scale them up again. */
@ApiObject
@ValidationRule(
        value =
                "self.kind == 'HostedCluster' ? has(self.__namespace__) : self.kind == 'Cluster' && !has(self.__namespace__)",
        message = "must be a Cluster without a namespace, or a HostedCluster with one",
        reason = "FieldValueInvalid")
public record PausedOwner(
        @JsonPropertyDescription("Cluster of Kubermatic, or HostedCluster of HyperShift. Example: HostedCluster.")
        @Required
        @Size(max = 13) String kind,

        @JsonPropertyDescription("Name of the object. Example: shop.") @Required @DnsName
        String name,

        @JsonPropertyDescription("Namespace of a HostedCluster. Example: clusters.") @DnsLabel @Nullable String namespace) {

    /** Returns the owner to pause for a client, from the owner references of the client and of its namespace. */
    public static Optional<PausedOwner> of(String namespace, List<OwnerReference> owners) {
        for (OwnerReference owner : owners) {
            if (owner.getKind().equals("Cluster") && owner.getApiVersion().startsWith("kubermatic.k8c.io/")) {
                return Optional.of(new PausedOwner("Cluster", owner.getName(), null));
            }
            // A HostedCluster overwrites the pause of its HostedControlPlane, whose namespace is named after it.
            String suffix = "-" + owner.getName().replace('.', '-');
            if (owner.getKind().equals("HostedControlPlane") && namespace.endsWith(suffix)) {
                return Optional.of(new PausedOwner(
                        "HostedCluster",
                        owner.getName(),
                        namespace.substring(0, namespace.length() - suffix.length())));
            }
        }
        return Optional.empty();
    }
}
