package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Timestamp;
import io.fabric8.generator.annotation.Required;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Whether a restore can be undone, and the answer to {@code spec.undo}. */
@ApiObject
public record UndoReport(
        @JsonPropertyDescription(
                "Whether an undo is possible, as far as is known. The volumes are checked when it is requested.")
        @Required
        boolean possible,

        @JsonPropertyDescription(
                "What an undo would do, or why it is not possible. Example: the archives were deleted.")
        @Required
        @Sentence
        String message,

        @JsonPropertyDescription("Time when the controller accepted spec.undo. Example: 2026-11-27T04:00:00Z.")
        @Timestamp
        @Nullable Instant requestTime,

        @JsonPropertyDescription(
                "Time when the controller refused spec.undo. A refused request is never carried out later; to ask again, set spec.undo to false, and to true once this field is gone. Example: 2026-11-27T04:00:00Z.")
        @Timestamp
        @Nullable Instant refusalTime) {}
