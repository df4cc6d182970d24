package dev.rekindle.controller.restore.run;

import dev.rekindle.api.Reason;
import dev.rekindle.api.internal.OrderedRole;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.Role;
import dev.rekindle.controller.restore.run.Handshake.Answer;
import dev.rekindle.controller.restore.run.PodRemoval.Haste;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;

/**
 * Replaces the target's pods with injected ones. Once the API servers apply the injection, it deletes every pod without
 * this restore's token, both old pods and pods that slipped through, and the owner recreates them.
 */
final class Calling {
    /**
     * A pod occasionally wins the race against the injection. Retrying cannot beat a webhook that removes the init
     * container.
     */
    private static final int MOST_ATTEMPTS = 6;

    private final Injecting injecting;
    private final PodWatches watches;
    private final PodRemoval removal;
    private final TargetCreation creation;

    Calling(Injecting injecting, PodWatches watches, PodRemoval removal, TargetCreation creation) {
        this.injecting = injecting;
        this.watches = watches;
        this.removal = removal;
        this.creation = creation;
    }

    StepResult take(Run run, RestoreInjection order) throws InterruptedException {
        List<Pod> strangers = strangers(run, run.roles());
        if (run.attempts() == 0) {
            return firstTime(run, order);
        }
        if (!injecting.stands(run, order, OrderedRole.MEMBER)) {
            return again(run, order);
        }
        watches.ensure(
                run,
                run.roles(),
                strangers.stream().filter(pod -> wasBefore(pod, order)).toList());
        int slipped = watches.slipped(run.restore())
                + Math.toIntExact(strangers.stream()
                        .filter(pod -> !watches.isOld(run.restore(), pod))
                        .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                        .filter(pod -> removal.remove(pod, Haste.AT_ONCE))
                        .count());
        if (slipped > 0) {
            return slippedThrough(run, slipped);
        }
        creation.ensure(run);
        dismiss(run, strangers);
        return new StepResult.Done();
    }

    private StepResult firstTime(Run run, RestoreInjection order) throws InterruptedException {
        Answer answer = injecting.ask(run, order, OrderedRole.MEMBER);
        return switch (answer) {
            case Answer.Acts() -> {
                run.draft().attempts(1);
                yield new StepResult.Again();
            }
            case Answer.Not(String why) ->
                new StepResult.Wait(
                        Reason.WAITING_FOR_POLICY, "nothing was touched yet: the API server reports: " + why);
        };
    }

    /**
     * Adds the init container to a template that lacks it. Members are only reported while it is there, so reported
     * members mean that another writer removed it. Pods cannot show this, because the gate rejects those without it.
     */
    private StepResult again(Run run, RestoreInjection order) {
        if (!run.draft().build().members().isEmpty()) {
            run.draft().attempts(run.attempts() + 1);
        }
        if (run.attempts() > MOST_ATTEMPTS) {
            return new StepResult.Failed(
                    Reason.POD_SLIPPED_THROUGH,
                    "another writer removed " + InjectedPod.LOCALIZE + " from the template of "
                            + run.target().reference().text() + " " + (run.attempts() - 1)
                            + " times; pause the tool that manages this object (see metadata.managedFields) during a restore");
        }
        injecting.apply(run, order, OrderedRole.MEMBER);
        return new StepResult.Again();
    }

    private static StepResult slippedThrough(Run run, int slipped) {
        run.draft().attempts(run.attempts() + slipped);
        return run.attempts() <= MOST_ATTEMPTS
                ? new StepResult.Again()
                : new StepResult.Failed(
                        Reason.POD_SLIPPED_THROUGH,
                        "pods of " + run.target().reference().text() + " were created without " + InjectedPod.LOCALIZE
                                + " "
                                + (run.attempts() - 1)
                                + " times, and were deleted before their etcd started; check for a webhook or policy that"
                                + " changes init containers");
    }

    /**
     * Deletes the old pods, joiners before the seed. A joiner that still runs could mistake the new seed for the old
     * one.
     */
    private void dismiss(Run run, List<Pod> strangers) {
        List<Pod> others = strangers.stream().filter(pod -> !isSeed(run, pod)).toList();
        List<Pod> next = others.isEmpty() || run.joiners().isEmpty() ? strangers : others;
        next.stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .forEach(pod -> removal.remove(pod, Haste.ORDERLY));
    }

    private static boolean isSeed(Run run, Pod pod) {
        return run.roles().stream()
                .anyMatch(role -> role.role() == Role.SEED
                        && role.pod().equals(pod.getMetadata().getName()));
    }

    /** Returns the pods of these roles that lack this restore's init container, including terminating ones. */
    static List<Pod> strangers(Run run, List<PodRole> roles) {
        return roles.stream()
                .flatMap(role -> run.pod(role.pod()).stream())
                .filter(pod -> !InjectedPod.bears(pod, run.token()))
                .toList();
    }

    /** Kubernetes timestamps have whole seconds. A pod from the same second counts as old; it is deleted either way. */
    private static boolean wasBefore(Pod pod, RestoreInjection order) {
        return pod.getMetadata()
                        .getCreationTimestamp()
                        .compareTo(order.getMetadata().getCreationTimestamp())
                <= 0;
    }
}
