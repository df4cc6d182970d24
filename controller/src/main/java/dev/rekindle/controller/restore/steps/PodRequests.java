package dev.rekindle.controller.restore.steps;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.PodRequest;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStep.StepResult;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;

/**
 * Asks {@code kubectl rekindle} for the pods that a paused etcd-operator does not create. The controller may create no such pod itself
 * (docs/decisions/0031).
 */
public final class PodRequests {
    private PodRequests() {}

    /** Waits before the first change until the plugin follows the restore. Otherwise etcd would stay down. */
    public static StepResult awaitCreator(RestoreContext context) {
        return context.attempts() > 0 || isConfirmed(context)
                ? new StepResult.Done()
                : new StepResult.Wait(Reason.WAITING_FOR_PODS, "nothing was touched yet; " + advice(context));
    }

    /** Returns whether pods may be deleted, and asks for the confirmation if not. An undo changes the generation, and so asks again. */
    public static boolean isConfirmed(RestoreContext context) {
        ObjectMeta restore = context.restore().getMetadata();
        String wanted = String.valueOf(restore.getGeneration());
        boolean isConfirmed = !context.needsPodCreator()
                || wanted.equals(restore.getAnnotations().get(PodRequest.CONFIRMATION));
        context.status().podRequest(isConfirmed ? null : new PodRequest(wanted, List.of()));
        return isConfirmed;
    }

    /** Lists the missing pods once all others are the restore's, or the rollback's. Old and new members never run side by side. */
    public static StepResult update(RestoreContext context, StepResult result) {
        if (!context.needsPodCreator() || context.attempts() == 0) {
            return result;
        }
        String token = context.token();
        boolean isDue = switch (context.draft().phase()) {
            case RESTORING -> context.pods().allMatch(pod -> InjectedPod.hasToken(pod, token));
            case ROLLING_BACK -> context.pods().allMatch(pod -> InjectedPod.isRollbackPod(pod, token));
            default -> false;
        };
        List<String> missing = context.roles().stream()
                .map(PodRole::pod)
                .filter(pod -> context.pod(pod).isEmpty())
                .toList();
        if (isDue && !missing.isEmpty() && result instanceof StepResult.Wait(Reason reason, String message)) {
            context.status().podRequest(new PodRequest(null, missing));
            return new StepResult.Wait(reason, message + "; " + advice(context));
        }
        context.status().podRequest(null);
        return result;
    }

    public static String advice(RestoreContext context) {
        ObjectMeta restore = context.restore().getMetadata();
        return "the plugin creates the pods, so run this, or keep it running: kubectl rekindle wait restore/"
                + restore.getName() + " -n " + restore.getNamespace();
    }
}
