package dev.rekindle.controller.restore.run;

import dev.rekindle.api.restore.InjectionWay;
import dev.rekindle.controller.restore.run.PodRemoval.Haste;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Recreates, one at a time, the pods that differ from their owner's spec once the injections are deleted. These pods
 * had a probe removed or got the init container from their template. Progress is read from the pods.
 */
final class Renewing {
    private final Handshake handshake;
    private final PodRemoval removal;

    Renewing(Handshake handshake, PodRemoval removal) {
        this.handshake = handshake;
        this.removal = removal;
    }

    /** Returns this restore's pods that differ from their owner's spec, by ordinal. */
    static List<Pod> due(Run context) {
        return context.pods()
                .filter(pod -> InjectedPod.bears(pod, context.token()))
                .filter(pod -> context.way() == InjectionWay.TEMPLATE
                        || !context.target().liftedFrom(pod).isEmpty())
                .toList();
    }

    /** Describes the outdated pods for the final message. Empty if there are none. */
    static String left(Run context) {
        String names = names(due(context));
        if (names.isEmpty()) {
            return "";
        }
        return rolls(context)
                ? "; its template is reverted, so its owner recreates: " + names
                : "; these pods differ from their owner's spec until they are recreated: " + names
                        + "; delete them one at a time, each once all members serve";
    }

    /**
     * Deletes the next pod, highest ordinal first as the owner would. All members must be serving.
     *
     * @param due the outdated pods; not empty
     * @return what to wait for
     */
    String take(Run context, List<Pod> due) {
        List<Pod> going = context.pods().filter(Pod::isMarkedForDeletion).toList();
        if (!going.isEmpty()) {
            return "recreating pods from their owner's spec, one at a time; now " + names(going);
        }
        if (rolls(context)) {
            return "the owner is recreating pods, one at a time: " + names(due);
        }
        if (!handshake.isForgotten(context)) {
            return "waiting to recreate pods: an API server still applies the deleted RestoreInjection";
        }
        removal.remove(due.getLast(), Haste.ORDERLY);
        return "recreating pods from their owner's spec, one at a time: " + names(due);
    }

    /**
     * Returns whether the owner rolls the pods itself after a template change. A StatefulSet defaults to {@code
     * RollingUpdate}.
     */
    private static boolean rolls(Run context) {
        return context.way() == InjectionWay.TEMPLATE
                && context.target()
                        .set()
                        .map(set -> set.getSpec().getUpdateStrategy())
                        .filter(strategy -> "OnDelete".equals(strategy.getType()))
                        .isEmpty();
    }

    static String names(List<Pod> pods) {
        return pods.stream().map(pod -> pod.getMetadata().getName()).collect(Collectors.joining(", "));
    }
}
