package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.DnsName;
import dev.rekindle.api.schema.Formats;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A directory on a volume, which is accessed through a volume server pod. */
@ApiObject
@ValidationRule(
        value = "self.claimName == oldSelf.claimName",
        message = "the volume cannot be changed, because backups are stored on it; create another destination",
        reason = "FieldValueForbidden",
        fieldPath = ".claimName")
@ValidationRule(
        value = "has(self.prefix) == has(oldSelf.prefix) && (!has(self.prefix) || self.prefix == oldSelf.prefix)",
        message = "the prefix cannot be changed, because backups are stored under it; create another destination",
        reason = "FieldValueForbidden",
        fieldPath = ".prefix")
public record PvcDestination(
        @JsonPropertyDescription(
                "Name of the PersistentVolumeClaim in Rekindle's namespace. A volume server pod mounts it and serves it to the controller and to pods being restored. Cannot be changed. Example: etcd-backups.")
        @Required
        @DnsName
        String claimName,

        @JsonPropertyDescription("Directory on the volume. Cannot be changed. Example: production/.")
        @Pattern(Formats.OBJECT_PREFIX) @Size(min = 2, max = 512) @ValidationRule(
                value = "!self.split('/').exists(segment, segment == '..' || segment == '.')",
                message = "must not have a segment . or ..",
                reason = "FieldValueInvalid")
        @Nullable String prefix,

        @JsonPropertyDescription(
                "Tolerations of the volume server pod, for example for the only node that has the volume.")
        @Size(max = 16) List<Toleration> tolerations) {
    public PvcDestination {
        tolerations = Absent.list(tolerations);
    }
}
