package dev.rekindle.controller.restore.run;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.restore.run.TrialStep.TrialPods;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.restore.target.Targets.TargetReference;

/**
 * Removes what a restore added, in this order: template patch, injections, trial pods, ticket, lock. Objects of other
 * restores are left alone.
 */
final class Release {
    private final InjectionOrder orders;
    private final TrialPods trials;
    private final TicketSecret tickets;
    private final TemplateInjection template;
    private final TargetLock locks;
    private final PodWatches watches;

    Release(
            InjectionOrder orders,
            TrialPods trials,
            TicketSecret tickets,
            TemplateInjection template,
            TargetLock locks,
            PodWatches watches) {
        this.orders = orders;
        this.trials = trials;
        this.tickets = tickets;
        this.template = template;
        this.locks = locks;
        this.watches = watches;
    }

    void everything(EtcdRestore restore) {
        injection(restore);
        lock(restore, Targets.reference(restore));
    }

    /** Removes everything except the lock. */
    void injection(EtcdRestore restore) {
        // The template goes first: while the injections exist, the gate holds back pods without the init container.
        template.withdraw(restore);
        orders.withdrawAll(restore);
        trials.remove(restore);
        tickets.remove(restore);
        watches.end(restore);
    }

    void lock(EtcdRestore restore, TargetReference target) {
        locks.release(target, Run.lock(restore));
    }
}
