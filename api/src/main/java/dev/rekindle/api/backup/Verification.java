package dev.rekindle.api.backup;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/** The result of one verification layer. */
@ApiObject
public record Verification(
        @JsonPropertyDescription("The layer that was checked.") @Required
        Layer layer,

        @JsonPropertyDescription("Result of the check.") @Required
        Result result,

        @JsonPropertyDescription("Human-readable details. Example: 3 of 3 members agree.") @Sentence @Nullable String detail) {

    public Verification {
        result = Absent.or(result, Result.SKIPPED);
    }

    /** The verification layers. */
    public enum Layer {
        /** The length and digest sent by etcd. */
        @JsonProperty("Trailer")
        TRAILER,
        /** Pages, references and order of keys. */
        @JsonProperty("Structure")
        STRUCTURE,
        /** Revisions, and the hash of all rows. */
        @JsonProperty("HashKv")
        HASH_KV,
        /** The other members. */
        @JsonProperty("Members")
        MEMBERS,
        /** The size and checksum reported by the store. */
        @JsonProperty("Store")
        STORE,
        /** The manifest, read back. */
        @JsonProperty("Manifest")
        MANIFEST
    }

    /** The result of a check. */
    public enum Result {
        /** The check passed. */
        @JsonProperty("Passed")
        PASSED,
        /** The check failed. */
        @JsonProperty("Failed")
        FAILED,
        /** The check was not run. */
        @JsonProperty("Skipped")
        SKIPPED
    }
}
