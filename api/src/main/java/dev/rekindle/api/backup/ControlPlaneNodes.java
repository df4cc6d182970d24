package dev.rekindle.api.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.DnsName;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The control-plane nodes that take a backup. Each selected node runs a schedule, and one of them takes a single EtcdBackup. */
@ApiObject
public record ControlPlaneNodes(
        @JsonPropertyDescription("Selects only this node. Example: m1.") @DnsName @Nullable String nodeName,

        @JsonPropertyDescription(
                "Labels that a control-plane node must all have. By default, every one is selected. Example: topology.kubernetes.io/zone: a.")
        @Nullable Map<String, @Size(max = 63) String> nodeSelector,

        @JsonPropertyDescription(
                "Selects only the first of the matching nodes by name. Unset or 0 selects all. Example: 2.")
        @Min(0) @Max(32) @Nullable Integer nodeCount) {

    /** Selects every node. */
    public static ControlPlaneNodes all() {
        return new ControlPlaneNodes(null, null, null);
    }

    /** Returns a source with these nodes. */
    public BackupSource toSource() {
        return new BackupSource(null, null, null, null, null, null, this);
    }
}
