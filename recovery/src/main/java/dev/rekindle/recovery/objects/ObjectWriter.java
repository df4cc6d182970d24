package dev.rekindle.recovery.objects;

import static dev.rekindle.recovery.objects.ObjectName.CRDS;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.rekindle.recovery.Difference;
import dev.rekindle.recovery.Outcome;
import dev.rekindle.recovery.Outcome.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Writes objects in waves. A claim must exist before the StatefulSet that owns it, so an object whose owner comes later is
 * written with a label, and completed at the end.
 */
final class ObjectWriter {
    private static final String MANAGERS = "/metadata/managedFields";
    private static final Duration CRD_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration CRD_INTERVAL = Duration.ofMillis(200);

    private final ObjectSelection selection;
    private final LiveObjects live;
    private final ObjectComparison comparison;
    private final OwnerUids owners;
    private final List<Difference<ObjectFinding>> chosen;
    private final BiConsumer<Difference<ObjectFinding>, Outcome> outcomes;
    private final Set<ObjectName> returning;
    private final Set<ObjectName> failed = ConcurrentHashMap.newKeySet();

    private record Unfinished(Difference<ObjectFinding> difference, Outcome outcome) {}

    ObjectWriter(
            ObjectSelection selection,
            ObjectComparison comparison,
            List<Difference<ObjectFinding>> chosen,
            BiConsumer<Difference<ObjectFinding>, Outcome> outcomes) {
        this.selection = selection;
        this.live = selection.live;
        this.comparison = comparison;
        this.owners = new OwnerUids(live);
        this.chosen = chosen;
        this.outcomes = outcomes;
        this.returning = chosen.stream()
                .map(one -> selection.request.target(one.subject().source))
                .collect(Collectors.toSet());
    }

    void write() throws InterruptedException {
        var unfinished = new ArrayList<Unfinished>();
        for (ObjectRules.Wave wave : ObjectRules.Wave.values()) {
            LiveObjects.inParallel(
                            chosen.stream()
                                    .filter(one -> ObjectRules.wave(one.subject().source) == wave)
                                    .toList(),
                            this::write)
                    .forEach(left -> left.ifPresent(unfinished::add));
            if (wave == ObjectRules.Wave.DEFINITIONS) {
                awaitCrds();
            } else if (wave.compareTo(ObjectRules.Wave.WORKLOADS) >= 0) {
                List<Outcome> finished = LiveObjects.inParallel(unfinished, this::finish);
                for (int i = 0; i < finished.size(); i++) {
                    outcomes.accept(unfinished.get(i).difference(), finished.get(i));
                }
                unfinished.clear();
            }
        }
    }

    /** A new CRD is served only after a moment. If it never is, the writes of its objects say so. */
    private void awaitCrds() throws InterruptedException {
        long end = System.nanoTime() + CRD_TIMEOUT.toNanos();
        Set<String> written = returning.stream().map(ObjectName::resource).collect(Collectors.toSet());
        for (ResourceTypes.Type type : live.types()
                .all()
                .filter(one -> !one.served() && written.contains(one.resource()))
                .toList()) {
            while (!failed.contains(ObjectName.global(CRDS, type.resource()))
                    && !isServed(type)
                    && end - System.nanoTime() > 0) {
                Thread.sleep(CRD_INTERVAL);
            }
        }
    }

    private boolean isServed(ResourceTypes.Type type) {
        try {
            live.list(type, selection.request.targetNamespace(), _ -> false);
            return true;
        } catch (RefusedException e) {
            return e.isUnauthorized();
        }
    }

    private Optional<Unfinished> write(Difference<ObjectFinding> difference) {
        ObjectFinding finding = difference.subject();
        try {
            for (ObjectName need : finding.required) {
                if (failed.contains(need)) {
                    throw new RefusedException("it needs " + selection.request.target(need));
                }
            }
            KubeObject stored = selection.backup.read(finding.source);
            KubeObject draft = selection.draft(stored);
            if (finding.keepsVolume) {
                draft.take(ObjectEdits.VOLUME, stored);
            }
            boolean twoSteps = owners.resolve(draft).stream().anyMatch(returning::contains) || wasApplied(stored);
            if (twoSteps) {
                draft.set(ObjectEdits.UNFINISHED, TextNode.valueOf("true"));
            }
            Outcome outcome = switch (finding.write) {
                case CREATE -> create(stored, draft);
                case REPLACE -> replace(finding, draft, current -> ObjectEdits.forReplacement(draft, current));
                case RESERVE ->
                    replace(finding, draft, current -> {
                        if (!ClaimVolume.isReleased(current, stored)) {
                            throw changed();
                        }
                        return ClaimVolume.reserved(current);
                    });
                case FINISH -> Outcome.of(Result.CREATED);
            };
            if (finding.write == ObjectFinding.Write.FINISH
                    || (twoSteps && finding.write != ObjectFinding.Write.RESERVE)) {
                return Optional.of(new Unfinished(difference, outcome));
            }
            outcomes.accept(difference, outcome);
        } catch (RefusedException e) {
            if (finding.write == ObjectFinding.Write.CREATE) {
                failed.add(finding.source);
            }
            outcomes.accept(difference, Outcome.failed(e.getMessage()));
        }
        return Optional.empty();
    }

    private Outcome create(KubeObject stored, KubeObject draft) throws RefusedException {
        var notes = new ArrayList<String>();
        try {
            ObjectComparison.create(live, draft, false, notes);
        } catch (RefusedException e) {
            if (!e.isConflict()) {
                throw e;
            }
            // The cluster adds an account to a new namespace, and the client repeats a request whose answer was lost.
            if (!comparison.isEqual(draft, live.get(draft).orElseThrow(() -> e))) {
                live.edit(draft, false, current -> {
                    if (!ObjectEdits.isPlaceholder(current, stored)) {
                        throw changed();
                    }
                    return ObjectEdits.forReplacement(draft, current);
                });
            }
        }
        return new Outcome(Result.CREATED, notes);
    }

    private Outcome replace(ObjectFinding finding, KubeObject draft, LiveObjects.Edit edit) throws RefusedException {
        live.edit(draft, false, current -> {
            if (!finding.seen.equals(comparison.digest(current))) {
                throw changed();
            }
            return edit.apply(current);
        });
        return Outcome.of(Result.REPLACED);
    }

    private static RefusedException changed() {
        return new RefusedException("somebody wrote it after the comparison, so it is kept");
    }

    /** A write takes all fields over, and the next server-side apply would conflict with it. Only a second one can give them back. */
    private static boolean wasApplied(KubeObject stored) {
        return stored.at(MANAGERS)
                .valueStream()
                .anyMatch(manager -> manager.path("operation").asText().equals("Apply") && !manager.has("subresource"));
    }

    private Outcome finish(Unfinished unfinished) {
        try {
            KubeObject stored = selection.backup.read(unfinished.difference().subject().source);
            KubeObject draft = selection.draft(stored);
            for (ObjectName owner : owners.resolve(draft)) {
                if (returning.contains(owner)) {
                    throw new RefusedException("its owner " + owner + " is not back yet");
                }
            }
            live.edit(draft, false, current -> {
                // An owner would expose somebody else's object to garbage collection.
                KubeObject expected = draft.copy();
                expected.take(ObjectEdits.OWNERS, current);
                if (!ObjectEdits.isUnfinished(current) && !comparison.isEqual(expected, current)) {
                    throw changed();
                }
                // A controller may have adopted it meanwhile.
                List<String> present = current.at(ObjectEdits.OWNERS).findValuesAsText("uid");
                draft.at(ObjectEdits.OWNERS)
                        .valueStream()
                        .filter(owner -> !present.contains(owner.path("uid").asText()))
                        .forEach(owner ->
                                current.tree().withArray(ObjectEdits.OWNERS).add(owner));
                current.take(MANAGERS, wasApplied(stored) ? stored : current);
                current.remove(ObjectEdits.UNFINISHED);
                return current;
            });
            return unfinished.outcome();
        } catch (RefusedException e) {
            return Outcome.failed("it was written, but without its owners or field managers: " + e.getMessage());
        }
    }
}
