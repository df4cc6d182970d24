package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Timestamp;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of all preflight checks. A dry run gets the same result as a real restore. */
@ApiObject
public record PreflightReport(
        @JsonPropertyDescription("Time of the checks. Example: 2026-11-27T03:16:01Z.") @Timestamp @Nullable Instant time,

        @JsonPropertyDescription("Whether all checks passed.") @Required
        boolean clear,

        @JsonPropertyDescription("Problems that block the restore. Each needs user action or resolves with time.")
        @Size(max = 64) List<Obstacle> obstacles,

        @JsonPropertyDescription(
                "Warnings that do not block the restore. Example: authentication is on in the snapshot; have a login ready.")
        @Size(max = 64) List<@Size(max = 1024) String> warnings,

        @JsonPropertyDescription("Planned role of each pod.") @Size(max = 16) List<PodRole> roles,

        @JsonPropertyDescription("How the init container will be added to the pods. Example: Admission.") @Nullable InjectionWay injection,

        @JsonPropertyDescription(
                "Effect on the keys of the current etcd; absent if the restore is blocked or etcd is unreachable.")
        @Nullable KeyDifference keys,

        @JsonPropertyDescription(
                "Additional options of the init container, for an etcd that a script or a wrapper starts. Example: --etcd-data-dir=/var/lib/data.")
        @Size(max = 8) List<@Size(max = 8192) String> options) {

    public PreflightReport {
        obstacles = Absent.list(obstacles);
        warnings = Absent.list(warnings);
        roles = Absent.list(roles);
        options = Absent.list(options);
    }

    /** Creates a report without {@code options}. */
    public PreflightReport(
            @Nullable Instant time,
            boolean clear,
            List<Obstacle> obstacles,
            List<String> warnings,
            List<PodRole> roles,
            @Nullable InjectionWay injection,
            @Nullable KeyDifference keys) {
        this(time, clear, obstacles, warnings, roles, injection, keys, List.of());
    }

    /** Creates a report without {@code keys}. */
    public PreflightReport(
            @Nullable Instant time,
            boolean clear,
            List<Obstacle> obstacles,
            List<String> warnings,
            List<PodRole> roles,
            @Nullable InjectionWay injection) {
        this(time, clear, obstacles, warnings, roles, injection, null);
    }

    /** A problem that blocks the restore. */
    @ApiObject
    public record Obstacle(
            @JsonPropertyDescription("Reason code; see docs/reference/reasons.md. Example: TargetNotEmpty.")
            @Required
            @Word
            String reason,

            @JsonPropertyDescription("The affected object. Example: PersistentVolumeClaim/etcd-data-prod-0.")
            @Sentence
            @Nullable String where,

            @JsonPropertyDescription(
                    "Cause and next step. Example: the volume holds data; set existingData: Archive to move it aside.")
            @Required
            @Sentence
            String message,

            @JsonPropertyDescription("What was expected. Example: an empty data directory.") @Sentence @Nullable String expected,

            @JsonPropertyDescription("What was found. Example: a member of cluster cdf818194e3a8c32.")
            @Sentence
            @Nullable String found) {}
}
