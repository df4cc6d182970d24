package dev.rekindle.controller.restore.source;

import dev.rekindle.api.restore.ReplayReport;
import dev.rekindle.repository.select.Chosen;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * A full backup, and the changes to apply to it, if any.
 *
 * @param highestRevision that the lookup has seen; 0 for none
 */
record FoundSource(RequestedObject base, Optional<ReplayReport> replay, long highestRevision, List<String> warnings) {
    FoundSource(RequestedObject base, List<String> warnings) {
        this(base, Optional.empty(), 0, warnings);
    }

    static FoundSource of(String destination, Chosen chosen, List<String> warnings) {
        warnings.addAll(chosen.warnings());
        chosen.newerChanges().map(FoundSource::withAdvice).ifPresent(warnings::add);
        Optional<ReplayReport> replay = chosen.replay()
                .map(plan -> new ReplayReport(
                        plan.base().key().value(),
                        plan.manifest().snapshot().bootRevision(),
                        plan.timeline(),
                        plan.revision(),
                        plan.time().truncatedTo(ChronoUnit.SECONDS),
                        chosen.highestRevision(),
                        null,
                        null,
                        null,
                        null));
        return new FoundSource(
                RequestedObject.of(destination, chosen.backup()), replay, chosen.highestRevision(), warnings);
    }

    static String withAdvice(String newerChanges) {
        return newerChanges + "; to restore them too, use source.pointInTime (--at end)";
    }
}
