package dev.rekindle.recovery.objects;

import static dev.rekindle.recovery.objects.ObjectName.CLAIMS;
import static dev.rekindle.recovery.objects.ObjectName.VOLUMES;

import dev.rekindle.recovery.Difference.State;
import dev.rekindle.repository.encoding.Sha256;
import java.util.List;
import java.util.Optional;

/** Compares one object of the backup with the cluster, and tries its write as a dry run. Thread-safe. */
final class ObjectComparison {
    private final ObjectSelection selection;
    private final LiveObjects live;
    private final OwnerUids owners;

    ObjectComparison(ObjectSelection selection) {
        this.selection = selection;
        this.live = selection.live;
        this.owners = new OwnerUids(live);
    }

    ObjectFinding compare(ObjectName source) {
        var finding = new ObjectFinding(source);
        try {
            KubeObject stored = selection.backup.read(source);
            Optional<String> leftOut = selection.whyLeftOut(stored);
            if (leftOut.isPresent()) {
                finding.exclude(State.LEFT_OUT, leftOut.get());
            } else {
                compare(stored, finding);
            }
        } catch (RefusedException e) {
            finding.exclude(State.BLOCKED, e.getMessage());
        }
        return finding;
    }

    private void compare(KubeObject stored, ObjectFinding finding) throws RefusedException {
        KubeObject draft = selection.draft(stored);
        Optional<KubeObject> current = live.get(draft);
        if (current.filter(KubeObject::isTerminating).isPresent()) {
            finding.state = State.BLOCKED;
            finding.notes.addAll(new TerminationAdvice(live, selection.request.kubectl()).notes(current.get()));
            return;
        }
        finding.required.addAll(ObjectNeeds.required(stored));
        finding.used.addAll(ObjectNeeds.used(stored));
        finding.absentOwners = owners.resolve(draft);
        if (current.isEmpty()) {
            tryCreation(stored, draft, finding);
        } else {
            compareContents(stored, draft, current.get(), finding);
        }
        if (finding.keepsVolume || current.flatMap(ObjectComparison::volumeOf).equals(volumeOf(stored))) {
            volumeOf(stored).ifPresent(finding.used::add);
        }
        if (finding.state != State.EQUAL) {
            ObjectRules.gitOpsNote(current.orElse(stored)).ifPresent(finding.notes::add);
        }
    }

    private void tryCreation(KubeObject stored, KubeObject draft, ObjectFinding finding) {
        ObjectRules.creationNote(stored).ifPresent(finding.notes::add);
        volumeOf(stored).map(volume -> findVolume(draft.name(), volume)).ifPresent(volume -> {
            finding.keepsVolume = volume.binds;
            finding.notes.add(volume.note);
        });
        if (finding.keepsVolume) {
            draft.take(ObjectEdits.VOLUME, stored);
        }
        try {
            create(live, draft, true, finding.notes);
        } catch (RefusedException e) {
            // The cluster adds an account to a new namespace at any moment.
            finding.refusal = Optional.of(e).filter(_ -> !e.isConflict());
        }
    }

    /** Creates an object. A Service keeps the address and the ports that are still free. */
    static void create(LiveObjects live, KubeObject draft, boolean dryRun, List<String> notes) throws RefusedException {
        try {
            live.create(ObjectEdits.withoutInheritedLabels(draft), dryRun);
        } catch (RefusedException e) {
            String note = ObjectEdits.releaseRefused(draft, e).orElseThrow(() -> e);
            notes.remove(note);
            notes.add(note);
            create(live, draft, dryRun, notes);
        }
    }

    static Optional<ObjectName> volumeOf(KubeObject claim) {
        return Optional.of(claim.text(ObjectEdits.VOLUME))
                .filter(name -> claim.is(CLAIMS) && !name.isEmpty())
                .map(name -> ObjectName.global(VOLUMES, name));
    }

    private ClaimVolume findVolume(ObjectName claim, ObjectName volume) {
        Optional<KubeObject> stored = selection.backup.find(volume);
        try {
            return selection.request.isMoving()
                    ? ClaimVolume.TAKEN
                    : ClaimVolume.of(claim, stored, live.json(volume, "v1"));
        } catch (RefusedException _) {
            return stored.filter(ClaimVolume::isRetained).isPresent() ? ClaimVolume.HIDDEN : ClaimVolume.HIDDEN_DELETED;
        }
    }

    private void compareContents(KubeObject stored, KubeObject draft, KubeObject current, ObjectFinding finding)
            throws RefusedException {
        finding.seen = digest(current);
        finding.write = ObjectFinding.Write.REPLACE;
        if (ObjectEdits.isUnfinished(current)) {
            finding.write = ObjectFinding.Write.FINISH;
            finding.notes.add("an interrupted run created it, and it still lacks its owners or field managers");
        } else if (ClaimVolume.isReleased(current, stored)) {
            live.edit(draft, true, ClaimVolume::reserved);
            finding.write = ObjectFinding.Write.RESERVE;
            finding.notes.add("the volume exists, and only its binding is missing; it is reserved for its claim again");
        } else if (isEqual(draft, current)) {
            finding.state = State.EQUAL;
        } else if (ObjectEdits.isPlaceholder(current, stored)) {
            finding.notes.add("it takes the place of the empty account that the cluster has created");
        } else {
            finding.changes = tryReplacement(draft, current, finding);
            finding.state = finding.changes.isEmpty() ? State.EQUAL : State.CHANGED;
        }
    }

    /** The server's answer has all field names, and the defaults of its present version. */
    private List<String> tryReplacement(KubeObject draft, KubeObject current, ObjectFinding finding)
            throws RefusedException {
        boolean secret = selection.backup.isSecret(finding.source);
        try {
            KubeObject replaced = live.edit(draft, true, found -> ObjectEdits.forReplacement(draft, found));
            return FieldChanges.between(
                    authored(live.json(draft.name(), draft.apiVersion()).orElse(current)), authored(replaced), secret);
        } catch (RefusedException e) {
            finding.notes.add("it cannot be replaced: " + e.getMessage());
            return FieldChanges.between(authored(current), authored(draft), secret);
        }
    }

    boolean isEqual(KubeObject one, KubeObject other) throws RefusedException {
        return authored(one).equals(authored(other));
    }

    /** Ignores the status, which changes all the time. */
    String digest(KubeObject current) throws RefusedException {
        return current.uid() + Sha256.hexOf(authored(current).encode());
    }

    private KubeObject authored(KubeObject object) throws RefusedException {
        return ObjectEdits.authored(object, live.types().get(object.resource()).hasStatus());
    }
}
