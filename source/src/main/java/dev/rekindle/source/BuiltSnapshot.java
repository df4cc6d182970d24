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
 * @param plan empty for the increments of etcd-druid
 */
public record BuiltSnapshot(ReplayResult result, Optional<ReplayPlan> plan) {
    /** Returns the options that select the same revision again, which a time or the end may not. */
    public String options() {
        return "--at-revision " + result.revision()
                + plan.map(used -> " --timeline " + used.timeline()).orElse("");
    }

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
        for (String warning : plan.map(ReplayPlan::warnings).orElse(List.of())) {
            json.writeString(warning);
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
