package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import io.fabric8.generator.annotation.Min;
import org.jspecify.annotations.Nullable;

/** How long the steps of a restore took, in milliseconds. */
@ApiObject
public record RestoreTimings(
        @JsonPropertyDescription("Time for the preflight checks. Example: 900.") @Min(0) @Nullable Long preflightMilliseconds,

        @JsonPropertyDescription("Time from locking the target to the first injected pod. Example: 3100.")
        @Min(0) @Nullable Long injectionMilliseconds,

        @JsonPropertyDescription("Download and verification time of the slowest member. Example: 31000.")
        @Min(0) @Nullable Long localizeMilliseconds,

        @JsonPropertyDescription("Time from the first restored member until etcd responds. Example: 2400.")
        @Min(0) @Nullable Long bootMilliseconds,

        @JsonPropertyDescription("Time to grant a test lease and verify the hashes. Example: 4000.") @Min(0) @Nullable Long proofMilliseconds,

        @JsonPropertyDescription("Total duration. Example: 41400.") @Min(0) @Nullable Long totalMilliseconds) {}
