package dev.rekindle.recovery.objects;

import static dev.rekindle.recovery.objects.ObjectName.CLAIMS;
import static dev.rekindle.recovery.objects.ObjectName.VOLUMES;

import dev.rekindle.recovery.Difference;
import dev.rekindle.recovery.Difference.State;
import dev.rekindle.recovery.Outcome;
import dev.rekindle.recovery.RecoveryTarget;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Brings the chosen objects back through the API server. It relates them to each other, and to what they need. */
public final class ObjectRecovery implements RecoveryTarget<ObjectFinding> {
    private final ObjectSelection selection;
    private final ObjectRequest request;
    private final LiveObjects live;
    private final BackupObjects backup;
    private final Consumer<String> warnings;
    private final ObjectComparison comparison;
    private final Map<ObjectName, ObjectFinding> findings = new TreeMap<>();

    public ObjectRecovery(ObjectSelection selection, Consumer<String> warnings) {
        this.selection = selection;
        this.request = selection.request;
        this.live = selection.live;
        this.backup = selection.backup;
        this.warnings = warnings;
        this.comparison = new ObjectComparison(selection);
    }

    @Override
    public List<Difference<ObjectFinding>> compare() throws IOException, CommandFailedException {
        var chosen = new TreeSet<>(selection.names());
        if (selection.isWholeNamespace() && !mayCompareNamespace()) {
            chosen.remove(selection.namespace());
        }
        var checked = new HashSet<>(chosen);
        for (List<ObjectFinding> added = add(chosen); !added.isEmpty(); ) {
            added = add(lacking(added.stream()
                    .flatMap(ObjectFinding::needs)
                    .filter(checked::add)
                    .toList()));
        }
        findings.values().stream()
                .sorted(Comparator.comparing(finding -> ObjectRules.wave(finding.source)))
                .forEach(finding -> decide(
                        finding,
                        chosen.contains(finding.source)
                                // A dependency that has appeared meanwhile must not be replaced.
                                || (finding.state != State.CHANGED
                                        && (request.withDependencies()
                                                || (request.isMoving()
                                                        && finding.source.equals(selection.namespace()))))));
        noteAbsentOwners();
        addNewer();
        return findings.values().stream()
                .map(one -> new Difference<>(
                        one,
                        one.source.resource(),
                        request.target(one.source).toString(),
                        one.state,
                        one.changes,
                        one.notes))
                .toList();
    }

    /** A namespace that somebody prepared for copies keeps its labels. A tenant may not be allowed to read its own. */
    private boolean mayCompareNamespace() {
        try {
            return live.metadata(request.target(selection.namespace())).isEmpty() || !request.isMoving();
        } catch (RefusedException _) {
            return false;
        }
    }

    private List<ObjectFinding> add(Set<ObjectName> names) throws IOException, CommandFailedException {
        backup.loadAll(names);
        backup.loadAll(names.stream()
                .filter(name -> name.is(CLAIMS))
                .flatMap(claim -> backup.find(claim).flatMap(ObjectComparison::volumeOf).stream())
                .collect(Collectors.toSet()));
        List<ObjectFinding> added =
                LiveObjects.inParallel(names.stream().filter(backup::has).toList(), comparison::compare);
        added.forEach(finding -> findings.put(finding.source, finding));
        return added;
    }

    private Set<ObjectName> lacking(List<ObjectName> needs) {
        return LiveObjects.inParallel(needs, need -> Optional.of(need).filter(this::isLacking)).stream()
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
    }

    private boolean isLacking(ObjectName need) {
        try {
            Optional<KubeObject> found = need.is(VOLUMES) ? live.json(need, "v1") : live.metadata(request.target(need));
            return found.isEmpty()
                    || found.get().isTerminating()
                    || ObjectEdits.isUnfinished(found.get())
                    || (need.is(VOLUMES)
                            && backup.find(need)
                                    .filter(stored -> ClaimVolume.isReleased(found.get(), stored))
                                    .isPresent());
        } catch (RefusedException _) {
            // What the user may not read is not theirs to bring back.
            return false;
        }
    }

    /** Settles the state of an object, after those of the objects that it needs. */
    private void decide(ObjectFinding finding, boolean isChosen) {
        if (!isChosen && finding.state != State.LEFT_OUT) {
            if (finding.state != State.BLOCKED) {
                finding.notes.addFirst("--with-dependencies brings it back");
            }
            finding.state = State.OFFERED;
            return;
        }
        if (finding.state != State.MISSING) {
            return;
        }
        if (finding.source.is("statefulsets.apps")) {
            // It would start on new, empty claims, although the old data exists.
            finding.used.stream()
                    .filter(need -> findings.containsKey(need) && findings.get(need).keepsVolume)
                    .forEach(finding.required::add);
        }
        Optional<ObjectName> obstacle = finding.required.stream()
                .filter(need -> has(need, State.OFFERED) || has(need, State.BLOCKED))
                .findFirst();
        RefusedException refusal = finding.refusal.orElse(null);
        if (obstacle.isPresent() && isLacking(obstacle.get())) {
            finding.exclude(
                    State.BLOCKED,
                    "it needs " + request.target(obstacle.get()) + " ("
                            + Objects.requireNonNull(findings.get(obstacle.get()))
                                    .notes
                                    .getFirst() + ")");
        } else if (refusal != null) {
            // A refusal counts unless it is about something that this run creates first.
            finding.needs()
                    .filter(need -> has(need, State.MISSING) && !refusal.isUnauthorized())
                    .map(request::target)
                    .filter(need -> refusal.isNotFound() || refusal.getMessage().contains(need.name()))
                    .findFirst()
                    .ifPresentOrElse(
                            need -> finding.notes.add("no dry run is possible until " + need + " is back"),
                            () -> finding.exclude(State.BLOCKED, refusal.getMessage()));
        }
    }

    private boolean has(ObjectName name, State state) {
        return findings.containsKey(name) && findings.get(name).state == state;
    }

    private void noteAbsentOwners() {
        Set<ObjectName> returning = findings.keySet().stream()
                .filter(name -> has(name, State.MISSING))
                .map(request::target)
                .collect(Collectors.toSet());
        for (ObjectFinding finding : findings.values()) {
            if (finding.state == State.MISSING || finding.state == State.CHANGED) {
                finding.absentOwners.stream()
                        .filter(owner -> !returning.contains(owner))
                        .forEach(owner -> finding.notes.add(
                                "it loses its owner " + owner + ", which is gone or which you may not read"));
            }
        }
    }

    private void addNewer() {
        var unlisted = new ConcurrentSkipListSet<String>();
        List<List<ObjectName>> listed = LiveObjects.inParallel(selection.wholeTypes(), type -> {
            try {
                return live.list(
                        type,
                        request.targetNamespace(),
                        object -> ObjectRules.whyLeftOut(object).isEmpty());
            } catch (RefusedException _) {
                unlisted.add(type.resource());
                return List.of();
            }
        });
        listed.stream().flatMap(List::stream).forEach(name -> {
            var finding = new ObjectFinding(new ObjectName(
                    name.resource(), name.namespace().isEmpty() ? "" : request.namespace(), name.name()));
            finding.state = State.NEWER;
            findings.putIfAbsent(finding.source, finding);
        });
        if (!unlisted.isEmpty()) {
            warnings.accept("newer objects are not counted for " + unlisted.size()
                    + " of the types, which cannot be listed, such as " + unlisted.first());
        }
    }

    @Override
    public void write(List<Difference<ObjectFinding>> chosen, BiConsumer<Difference<ObjectFinding>, Outcome> outcomes)
            throws InterruptedException {
        new ObjectWriter(selection, comparison, chosen, outcomes).write();
    }
}
