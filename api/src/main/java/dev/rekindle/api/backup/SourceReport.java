package dev.rekindle.api.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The origin of a snapshot, as reported by the live cluster. */
@ApiObject
public record SourceReport(
        @JsonPropertyDescription("Cluster ID. Example: cdf818194e3a8c32.") @Required @Word
        String clusterId,

        @JsonPropertyDescription("ID of the source member. Example: 8e9e05c52164694d.") @Required @Word
        String memberId,

        @JsonPropertyDescription("Name of the source member. Example: prod-1.") @Word @Nullable String memberName,

        @JsonPropertyDescription("URL of the source member. Example: https://prod-1.prod:2379.") @Sentence @Nullable
        String endpoint,

        @JsonPropertyDescription("The member's etcd version. Example: 3.6.16.") @Word @Nullable String etcdVersion,

        @JsonPropertyDescription("Revision confirmed by a quorum before the snapshot was taken. Example: 81200.")
        @Min(0) @Nullable Long linearizableRevision,

        @JsonPropertyDescription(
                "Result of comparing the members with the snapshot: agreed, others-differ or not-compared. Example: agreed.")
        @Word
        @Nullable String comparison,

        @JsonPropertyDescription("All members at the time of the backup.") @Size(max = 16) List<SeenMember> members,

        @JsonPropertyDescription("True if etcd had lost its quorum, so the data may not be the newest.") @Nullable Boolean withoutQuorum) {

    public SourceReport {
        members = Absent.list(members);
    }

    /** Creates a report for a backup taken with a quorum. */
    public SourceReport(
            String clusterId,
            String memberId,
            @Nullable String memberName,
            @Nullable String endpoint,
            @Nullable String etcdVersion,
            @Nullable Long linearizableRevision,
            @Nullable String comparison,
            List<SeenMember> members) {
        this(clusterId, memberId, memberName, endpoint, etcdVersion, linearizableRevision, comparison, members, null);
    }

    /** A member of the live cluster. */
    @ApiObject
    public record SeenMember(
            @JsonPropertyDescription("Member ID. Example: 8e9e05c52164694d.") @Required @Word
            String id,

            @JsonPropertyDescription("Member name. Example: prod-0.") @Word @Nullable String name,

            @JsonPropertyDescription("Whether the member is a non-voting learner.") @Nullable Boolean learner,

            @JsonPropertyDescription("The member's etcd version. Example: 3.6.16.") @Word @Nullable String etcdVersion,

            @JsonPropertyDescription("The member's HashKV at the snapshot's revision. Example: 5d1c9f02.")
            @Word
            @Nullable String hashKv,

            @JsonPropertyDescription("Comparison result: equal, differs or unknown. Example: equal.") @Required @Word
            String verdict,

            @JsonPropertyDescription("Why the result is not equal. Example: it did not answer within 10 m.")
            @Sentence
            @Nullable String reason) {}
}
