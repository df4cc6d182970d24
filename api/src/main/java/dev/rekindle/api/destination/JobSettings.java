package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.DnsName;
import dev.rekindle.api.schema.Formats;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Pod settings for {@code execution: Job}. Administrators set them, because the pods run in Rekindle's namespace. */
@ApiObject
public record JobSettings(
        @JsonPropertyDescription("Node selector of the pods. Example: pool: backups.") @Nullable Map<String, @Pattern(Formats.LABEL_VALUE) @Size(max = 63) String> nodeSelector,

        @JsonPropertyDescription("Tolerations of the pods.") @Size(max = 16) List<Toleration> tolerations,

        @JsonPropertyDescription("PriorityClass of the pods. Example: backups.") @DnsName @Nullable String priorityClassName,

        @JsonPropertyDescription("CPU request of each pod. Example: 250m.")
        @Default("100m")
        @Pattern(Formats.CPU) @Size(min = 1, max = 16) String cpu,

        @JsonPropertyDescription("Memory request and limit of each pod. Example: 512Mi.")
        @Default("384Mi")
        @Pattern(Formats.SIZE) @Size(min = 1, max = 16) String memory,

        @JsonPropertyDescription("How long a finished Job is kept, from 1m to 24h. Example: 1h.")
        @Default("10m")
        @Size(min = 2, max = 32) @ValidationRule(
                value =
                        "self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('24h')",
                message = "must be a duration from 1m to 24h, such as 90s, 10m or 1h30m",
                reason = "FieldValueInvalid")
        String ttlAfterFinished) {

    /** The default settings. */
    public static final JobSettings USUAL = new JobSettings(null, List.of(), null, "100m", "384Mi", "10m");

    public JobSettings {
        nodeSelector = nodeSelector == null ? null : new TreeMap<>(nodeSelector);
        tolerations = Absent.list(tolerations);
        cpu = Absent.or(cpu, "100m");
        memory = Absent.or(memory, "384Mi");
        ttlAfterFinished = Absent.or(ttlAfterFinished, "10m");
    }
}
