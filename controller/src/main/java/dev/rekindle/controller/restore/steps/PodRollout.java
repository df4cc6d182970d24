package dev.rekindle.controller.restore.steps;

import dev.rekindle.api.restore.InjectionWay;
import dev.rekindle.controller.restore.injection.InjectionDryRun;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.PodDeleter;
import dev.rekindle.controller.restore.state.PodDeleter.GracePeriod;
import dev.rekindle.controller.restore.state.RestoreContext;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Recreates, one at a time, the pods that differ from their owner's spec once the injections are deleted. These pods
 * had a probe removed or got the init container from their template. Progress is read from the pods.
 */
public final class PodRollout {
    private final InjectionDryRun dryRun;
    private final PodDeleter deleter;

    public PodRollout(InjectionDryRun dryRun, PodDeleter deleter) {
        this.dryRun = dryRun;
        this.deleter = deleter;
    }

    /** Returns this restore's pods that differ from their owner's spec, by ordinal. */
    public static List<Pod> outdated(RestoreContext context) {
        return context.pods()
                .filter(pod -> InjectedPod.hasToken(pod, context.token()))
                .filter(pod -> context.injectionMethod() == InjectionWay.TEMPLATE
                        || !context.target().probesRemovedFrom(pod).isEmpty())
                .toList();
    }

    /** Describes the outdated pods for the final message. Empty if there are none. */
    public static String describeOutdated(RestoreContext context) {
        String names = names(outdated(context));
        if (names.isEmpty()) {
            return "";
        }
        return ownerRollsPods(context)
                ? "; its template is reverted, so its owner recreates: " + names
                : "; these pods differ from their owner's spec until they are recreated: " + names
                        + "; delete them one at a time, each once all members serve";
    }

    /**
     * Deletes the next pod, highest ordinal first as the owner would. All members must be serving.
     *
     * @param outdated the outdated pods; not empty
     * @return what to wait for
     */
    public String recreateNext(RestoreContext context, List<Pod> outdated) throws InterruptedException {
        List<Pod> terminating = context.pods().filter(Pod::isMarkedForDeletion).toList();
        if (!terminating.isEmpty()) {
            return "recreating pods from their owner's spec, one at a time; now " + names(terminating);
        }
        if (ownerRollsPods(context)) {
            return "the owner is recreating pods, one at a time: " + names(outdated);
        }
        Optional<String> problem = dryRun.checkGone(context);
        if (problem.isPresent()) {
            return "waiting to recreate pods: " + problem.get();
        }
        deleter.delete(outdated.getLast(), GracePeriod.DEFAULT);
        return "recreating pods from their owner's spec, one at a time: " + names(outdated);
    }

    /**
     * Returns whether the owner rolls the pods itself after a template change. A StatefulSet defaults to {@code
     * RollingUpdate}.
     */
    private static boolean ownerRollsPods(RestoreContext context) {
        return context.injectionMethod() == InjectionWay.TEMPLATE
                && context.target()
                        .set()
                        .map(set -> set.getSpec().getUpdateStrategy())
                        .filter(strategy -> "OnDelete".equals(strategy.getType()))
                        .isEmpty();
    }

    public static String names(List<Pod> pods) {
        return pods.stream().map(pod -> pod.getMetadata().getName()).collect(Collectors.joining(", "));
    }
}
