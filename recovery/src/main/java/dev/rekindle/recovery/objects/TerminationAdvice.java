package dev.rekindle.recovery.objects;

import static dev.rekindle.recovery.objects.ObjectName.CLAIMS;
import static dev.rekindle.recovery.objects.ObjectName.NAMESPACES;
import static dev.rekindle.recovery.objects.ObjectName.VOLUMES;

import dev.rekindle.common.text.ShellWord;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Says what to do about a living object that is terminating. The end of its deletion can delete the data of volumes. */
final class TerminationAdvice {
    private static final String TERMINATING = "it is still terminating";
    private static final String FIRST = "before you wait for it, or remove a pod or a finalizer, ";
    private static final String RETAIN = "'{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}'";

    private final LiveObjects live;
    private final String kubectl;

    TerminationAdvice(LiveObjects live, String kubectl) {
        this.live = live;
        this.kubectl = kubectl;
    }

    /** Returns the cause, which the notes of other objects quote, and then the step that saves endangered data. */
    List<String> notes(KubeObject object) {
        List<ObjectName> volumes;
        try {
            volumes = volumesOf(object);
        } catch (RefusedException _) {
            return List.of(
                    TERMINATING + ", and the data of its claims, if it has any, may be deleted with it",
                    "the claims cannot be read; " + FIRST + "have an administrator set their volumes to Retain");
        }
        var endangered = new ArrayList<String>();
        boolean hidden = false;
        for (ObjectName volume : volumes) {
            try {
                if (!live.json(volume, "v1").map(ClaimVolume::isRetained).orElse(true)) {
                    endangered.add(ShellWord.quote(volume.toString()));
                }
            } catch (RefusedException _) {
                endangered.add(ShellWord.quote(volume.toString()));
                hidden = true;
            }
        }
        if (endangered.isEmpty()) {
            return List.of(TERMINATING + "; wait until it is gone, or find the finalizer that holds it");
        }
        String risk = hidden ? "MAY BE DELETED WITH IT: the policy cannot be read" : "WILL BE DELETED WITH IT";
        return List.of(
                TERMINATING + ", and the data of " + String.join(", ", endangered) + " " + risk,
                FIRST + (hidden ? "have an administrator " : "") + "keep the data: " + kubectl + " patch "
                        + String.join(" ", endangered) + " -p " + RETAIN);
    }

    /** Asks the cluster, because a claim or its binding may be newer than the backup. */
    private List<ObjectName> volumesOf(KubeObject object) throws RefusedException {
        if (object.is(VOLUMES)) {
            return List.of(object.name());
        }
        if (object.is(CLAIMS)) {
            return ObjectComparison.volumeOf(object).stream().toList();
        }
        var volumes = new ArrayList<ObjectName>();
        for (ObjectName claim : claimsOf(object)) {
            live.json(claim, "v1").flatMap(ObjectComparison::volumeOf).ifPresent(volumes::add);
        }
        return volumes;
    }

    /** Returns the claims that an object contains, owns, or keeps from being deleted. */
    private List<ObjectName> claimsOf(KubeObject object) throws RefusedException {
        ObjectName name = object.name();
        if (object.is(NAMESPACES)) {
            return live.list(live.types().get(CLAIMS), name.name(), _ -> true);
        }
        Set<ObjectName> used = ObjectNeeds.used(object);
        return live.list(
                live.types().get(CLAIMS),
                name.namespace(),
                claim -> claim.at(ObjectEdits.OWNERS).findValuesAsText("uid").contains(object.uid())
                        || (claim.isTerminating() && used.contains(claim.name())));
    }
}
