package dev.rekindle.api.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Properties of a snapshot, as in its manifest. IDs and hashes are lower-case hex; sizes are in bytes. */
@ApiObject
public record SnapshotReport(
        @JsonPropertyDescription("Size of the raw snapshot in bytes. Example: 3865470566.") @Required @Min(1) long size,

        @JsonPropertyDescription(
                "SHA-256 of the raw snapshot. Example: 9f3c5a0e0d5c3c1b7f0c1a2b3c4d5e6f708192a3b4c5d6e7f8091a2b3c4d5e6f.")
        @Required
        @Word
        String sha256,

        @JsonPropertyDescription("Revision of the last write. Example: 81204.") @Required @Min(0) long revision,

        @JsonPropertyDescription("Revision of the last compaction; absent if never compacted. Example: 80000.")
        @Nullable Long compactRevision,

        @JsonPropertyDescription("etcd's HashKV at the revision. Example: 5d1c9f02.") @Word @Nullable String hashKv,

        @JsonPropertyDescription("The hash that etcdutl snapshot status shows. Example: a91c33b2.") @Word @Nullable String statusHash,

        @JsonPropertyDescription("Number of keys as etcd counts them, including old revisions. Example: 92110.")
        @Required
        @Min(0) long totalKeys,

        @JsonPropertyDescription("Number of keys at the latest revision. Example: 41010.") @Min(0) @Nullable Long liveKeys,

        @JsonPropertyDescription("Number of leases. Example: 120.") @Min(0) @Nullable Long leases,

        @JsonPropertyDescription("etcd's storage version. Example: 3.6.0.") @Word @Nullable String storageVersion,

        @JsonPropertyDescription("etcd's cluster version. Example: 3.6.0.") @Word @Nullable String clusterVersion,

        @JsonPropertyDescription(
                "Whether authentication was enabled, in which case the restored etcd requires credentials.")
        @Nullable Boolean authEnabled,

        @JsonPropertyDescription("Active alarms. Example: NOSPACE.") @Size(max = 16) List<@Size(max = 63) String> alarms) {
    public SnapshotReport {
        alarms = Absent.list(alarms);
    }
}
