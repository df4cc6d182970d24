package dev.rekindle.controller.restore.steps;

import dev.rekindle.api.Reason;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.controller.restore.injection.RestoreInjections;
import dev.rekindle.controller.restore.state.ClusterGuard;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStep;
import dev.rekindle.controller.restore.state.RestoreStep.StepResult;
import dev.rekindle.controller.status.ProblemException;
import java.util.Optional;

/** Creates the RestoreInjection. From then on, every new pod of the target is restored. */
public final class CreateInjectionStep implements RestoreStep {

    private final RestoreInjections injections;
    private final ClusterGuard guard;

    public CreateInjectionStep(RestoreInjections injections, ClusterGuard guard) {

        this.injections = injections;
        this.guard = guard;
    }

    @Override
    public StepResult run(RestoreContext context) throws ProblemException {
        Optional<RestoreInjection> existing = injections.find(context.restore());
        if (existing.isEmpty()) {
            injections.ensure(context.restore(), RestoreInjections.forAllPods(context));
        } else if (!RestoreInjections.matchesOwner(existing.get(), context.target()) && context.isNewTarget()) {
            // The owner was guessed before the target existed, and wrongly. The gate has rejected its pods so far.
            injections.deleteFirst(context.restore());
            context.status().attempts(0);
            return new StepResult.Again();
        } else if (!RestoreInjections.matchesOwner(existing.get(), context.target())) {
            return new StepResult.Failed(
                    Reason.TARGET_CHANGED,
                    "the pods of " + context.target().reference().text()
                            + " have a different owner than when the restore started (expected "
                            + existing.get().getSpec().owner() + ", found "
                            + context.target().podOwner()
                            + "); create another EtcdRestore");
        }
        if (!context.joiners().isEmpty()) {
            guard.clearMembers(context.target());
        }
        return new StepResult.Done();
    }
}
