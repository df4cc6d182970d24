package dev.rekindle.controller.restore.steps;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.restore.injection.RestoreInjections;
import dev.rekindle.controller.restore.injection.TemplateInjection;
import dev.rekindle.controller.restore.injection.TicketSecret;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.TargetLock;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.restore.target.Targets.TargetReference;
import dev.rekindle.controller.restore.trial.TrialStep.TrialPods;
import io.fabric8.kubernetes.client.KubernetesClientException;

/**
 * Removes what a restore added, in this order: template patch, injections, trial pods, ticket, lock. Objects of other
 * restores are left alone.
 */
public final class RestoreCleanup {
    private final RestoreInjections injections;
    private final TrialPods trials;
    private final TicketSecret tickets;
    private final TemplateInjection template;
    private final TargetLock locks;
    private final PodWatches watches;

    public RestoreCleanup(
            RestoreInjections injections,
            TrialPods trials,
            TicketSecret tickets,
            TemplateInjection template,
            TargetLock locks,
            PodWatches watches) {
        this.injections = injections;
        this.trials = trials;
        this.tickets = tickets;
        this.template = template;
        this.locks = locks;
        this.watches = watches;
    }

    public void removeAll(EtcdRestore restore) {
        removeInjection(restore);
        unlock(restore, Targets.reference(restore));
    }

    /** Starts with the ticket, so that an injection that stays cannot restore a pod. */
    public void removeAllTicketFirst(EtcdRestore restore) {
        watches.stop(restore);
        tickets.remove(restore);
        removeAll(restore);
    }

    /** Returns false if a request fails. */
    public boolean tryRemoveAll(EtcdRestore restore) {
        try {
            removeAllTicketFirst(restore);
            return true;
        } catch (KubernetesClientException e) {
            return false;
        }
    }

    /** Removes everything except the lock. */
    public void removeInjection(EtcdRestore restore) {
        // The template goes first: while the injections exist, the gate holds back pods without the init container.
        template.revert(restore);
        injections.deleteAll(restore);
        trials.remove(restore);
        tickets.remove(restore);
        watches.stop(restore);
    }

    void unlock(EtcdRestore restore, TargetReference target) {
        locks.release(target, RestoreContext.lock(restore));
    }
}
