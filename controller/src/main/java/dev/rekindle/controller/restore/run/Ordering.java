package dev.rekindle.controller.restore.run;

import dev.rekindle.api.Reason;
import dev.rekindle.api.internal.RestoreInjection;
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
    public StepResult run(Run run) throws ProblemException {
        Optional<RestoreInjection> there = orders.find(run.restore());
        if (there.isEmpty()) {
            orders.ensure(run.restore(), InjectionOrder.first(run));
        } else if (!InjectionOrder.fits(there.get(), run.target()) && run.isNewTarget()) {
            // The owner was guessed before the target existed, and wrongly. The gate has rejected its pods so far.
            orders.withdrawFirst(run.restore());
            run.status().attempts(0);
            return new StepResult.Again();
        } else if (!InjectionOrder.fits(there.get(), run.target())) {
            return new StepResult.Failed(
                    Reason.TARGET_CHANGED,
                    "the pods of " + run.target().reference().text()
                            + " have a different owner than when the restore started (expected "
                            + there.get().getSpec().owner() + ", found "
                            + run.target().podOwner()
                            + "); create another EtcdRestore");
        }
        if (!run.joiners().isEmpty()) {
            guard.forgetMembers(run.target());
        }
        return new StepResult.Done();
    }
}
