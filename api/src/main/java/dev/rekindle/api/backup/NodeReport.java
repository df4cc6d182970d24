package dev.rekindle.api.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Timestamp;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The control-plane node that has a backup on its disk. */
@ApiObject
public record NodeReport(
        @JsonPropertyDescription("Name of the node. Example: m1.") @Required @Word
        String name,

        @JsonPropertyDescription("The node's Kubernetes distribution. Example: kubeadm.") @Word @Nullable String distribution,

        @JsonPropertyDescription("The node's Kubernetes version. Example: v1.36.3.") @Word @Nullable String kubernetesVersion,

        @JsonPropertyDescription(
                "When the first certificate among the saved files expires. Example: 2027-11-27T03:16:00Z.")
        @Timestamp
        @Nullable Instant certificatesExpire,

        @JsonPropertyDescription("The snapshot, then the archive of the control plane's files if the backup has one.")
        @Size(max = 8) List<NodeFile> files) {

    public NodeReport {
        files = Absent.list(files);
    }

    /** One file of the backup. */
    @ApiObject
    public record NodeFile(
            @JsonPropertyDescription("Path on the node. Example: /var/lib/rekindle/backup-20261127T031600Z.db.")
            @Required
            @Sentence
            String path,

            @JsonPropertyDescription("Size in bytes. Example: 3865470566.") @Required @Min(0) long size) {}
}
