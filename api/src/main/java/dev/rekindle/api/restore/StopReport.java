package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/** A client that a restore scales to zero, or an owner that it pauses. */
@ApiObject
public record StopReport(
        @JsonPropertyDescription(
                "Kind and name, with the namespace if that is another one. Example: Deployment/kube-apiserver.")
        @Required
        @Sentence
        String object,

        @JsonPropertyDescription(
                "Stopping, Stopped, Resumed, Unchanged if it was stopped before the restore, or NotResumed. Example: Resumed.")
        @Required
        @Word
        String state,

        @JsonPropertyDescription("The replicas that a client had, and gets back. Example: 3.") @Min(0) @Nullable Integer replicas,

        @JsonPropertyDescription("What is left for you to do. Example: it was deleted.") @Sentence @Nullable String message) {}
