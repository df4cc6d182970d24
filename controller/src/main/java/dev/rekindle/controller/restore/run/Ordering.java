package dev.rekindle.controller.restore.run;

import dev.rekindle.api.Reason;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.controller.status.ProblemException;
import java.util.Optional;

/** Creates the RestoreInjection. From then on, every new pod of the target is restored. */
final class Ordering {
    private final TicketSecret tickets;
    private final TicketValues values;
    private final InjectionOrder orders;
    private final ClusterGuard guard;

    Ordering(TicketSecret tickets, TicketValues values, InjectionOrder orders, ClusterGuard guard) {
        this.tickets = tickets;
        this.values = values;
        this.orders = orders;
        this.guard = guard;
    }

    /** Creates or renews the ticket for as long as a pod may still need it. */
    void writeTicket(Run run) throws ProblemException {
        if (!run.news().stream().allMatch(MemberNews::isDone)) {
            tickets.ensure(run.restore(), values);
        }
    }

    StepResult take(Run run) throws ProblemException {
        Optional<RestoreInjection> there = orders.find(run.restore());
        if (there.isEmpty()) {
            orders.ensure(run.restore(), InjectionOrder.first(run));
        } else if (!InjectionOrder.fits(there.get(), run.target()) && Locking.comesLater(run.restore())) {
            // The owner was guessed before the target existed, and wrongly. The gate has rejected its pods so far.
            orders.withdrawFirst(run.restore());
            run.draft().attempts(0);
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
