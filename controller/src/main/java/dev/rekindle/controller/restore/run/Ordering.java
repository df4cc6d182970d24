package dev.rekindle.controller.restore.run;

import dev.rekindle.api.Reason;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.controller.restore.run.RestoreStep.StepResult;
import dev.rekindle.controller.status.ProblemException;
import java.util.Optional;

/** Creates the RestoreInjection. From then on, every new pod of the target is restored. */
final class Ordering implements RestoreStep {

    private final InjectionOrder orders;
    private final ClusterGuard guard;

    Ordering(InjectionOrder orders, ClusterGuard guard) {

        this.orders = orders;
        this.guard = guard;
    }

    @Override
    public StepResult run(Run context) throws ProblemException {
        Optional<RestoreInjection> there = orders.find(context.restore());
        if (there.isEmpty()) {
            orders.ensure(context.restore(), InjectionOrder.first(context));
        } else if (!InjectionOrder.fits(there.get(), context.target()) && context.isNewTarget()) {
            // The owner was guessed before the target existed, and wrongly. The gate has rejected its pods so far.
            orders.withdrawFirst(context.restore());
            context.status().attempts(0);
            return new StepResult.Again();
        } else if (!InjectionOrder.fits(there.get(), context.target())) {
            return new StepResult.Failed(
                    Reason.TARGET_CHANGED,
                    "the pods of " + context.target().reference().text()
                            + " have a different owner than when the restore started (expected "
                            + there.get().getSpec().owner() + ", found "
                            + context.target().podOwner()
                            + "); create another EtcdRestore");
        }
        if (!context.joiners().isEmpty()) {
            guard.forgetMembers(context.target());
        }
        return new StepResult.Done();
    }
}
