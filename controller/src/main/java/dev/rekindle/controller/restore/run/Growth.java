package dev.rekindle.controller.restore.run;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.restore.run.PodRemoval.Haste;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;

/** While the owner makes a cluster whole whose restored members are proved: those that join are still injected, and the others no longer. */
final class Growth {
    private final InjectionOrder orders;
    private final PodWatches watches;
    private final PodRemoval removal;

    Growth(InjectionOrder orders, PodWatches watches, PodRemoval removal) {
        this.orders = orders;
        this.watches = watches;
        this.removal = removal;
    }

    /**
     * Keeps injecting the joiners, but no longer the restored members, while the owner scales out.
     *
     * @param message what the cluster still lacks
     */
    StepResult take(Run run, String message) throws ProblemException {
        if (!run.joiners().isEmpty()) {
            orders.ensure(run.restore(), InjectionOrder.joiners(run));
        }
        orders.withdrawFirst(run.restore());
        removeStrangers(run);
        List<MemberNews> joining =
                run.news().stream().filter(news -> !news.isRestored()).toList();
        run.draft()
                .members(run.draft().build().members().stream()
                        .map(member -> joining.stream()
                                .filter(news -> news.role().pod().equals(member.pod()))
                                .map(news -> news.report(Optional.of(member)))
                                .findFirst()
                                .orElse(member))
                        .toList());
        return joining.stream()
                .flatMap(news -> news.refusal().stream()
                        .<StepResult>map(end ->
                                new StepResult.Failed(end.reason(), news.role().pod() + ": " + end.message())))
                .findFirst()
                .orElseGet(() -> new StepResult.Wait(
                        Reason.WAITING_FOR_PODS,
                        "the restored members are verified; waiting for the cluster to reach its full size: "
                                + message));
    }

    /** A joiner that starts with its old data would wait for the old cluster forever. */
    private void removeStrangers(Run run) {
        List<Pod> strangers = Calling.strangers(run, run.joiners());
        watches.ensure(run, run.joiners(), List.of());
        strangers.stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .forEach(pod -> removal.remove(pod, Haste.AT_ONCE));
    }
}
