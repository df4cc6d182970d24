package dev.rekindle.source;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.repository.log.ReplayPlan;
import dev.rekindle.repository.replay.ReplayResult;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The result of a {@link Replay}.
 *
 * @param plan empty unless a change log was replayed
 * @param options select the same state again, which a time or the end may not
 * @param warnings what was skipped or is in doubt
 */
public record BuiltSnapshot(ReplayResult result, Optional<ReplayPlan> plan, String options, List<String> warnings) {
    /** Returns the smallest bump that leads past every revision that clients may have seen. */
    public long minBump() {
        return result.highestRevision() - result.revision() + 1;
    }

    /** Describes the replay in one line. */
    public String summary() {
        return result.changes() + (result.changes() == 1 ? " change" : " changes") + " onto revision "
                + result.baseRevision();
    }

    /** Writes the field {@code replay}. */
    public void writeJson(JsonGenerator json) throws IOException {
        json.writeObjectFieldStart("replay");
        if (plan.isPresent()) {
            json.writeStringField("timeline", plan.get().timeline());
            json.writeStringField("time", plan.get().time().toString());
            json.writeStringField("base", plan.get().base().key().value());
        }
        json.writeNumberField("baseRevision", result.baseRevision());
        json.writeNumberField("changes", result.changes());
        json.writeNumberField("verifiedRevision", result.verifiedRevision());
        json.writeNumberField("highestRevision", result.highestRevision());
        json.writeNumberField("estimatedLeases", result.estimatedLeases());
        json.writeArrayFieldStart("warnings");
        for (String warning : warnings) {
            json.writeString(warning);
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
