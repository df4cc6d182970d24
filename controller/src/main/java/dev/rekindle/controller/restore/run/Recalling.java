package dev.rekindle.controller.restore.run;

import dev.rekindle.api.internal.OrderedRole;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.restore.run.Handshake.Answer;
import dev.rekindle.controller.restore.run.PodRemoval.Haste;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * First half of the way back: the order for it stands, what made pods restore is gone, and every pod that is there for anything else goes, which its
 * owner answers with one that takes back what the restore has done to its volume.
 */
final class Recalling {
    private final InjectionOrder orders;
    private final TicketSecret tickets;
    private final Injecting injecting;
    private final PodRemoval removal;

    Recalling(InjectionOrder orders, TicketSecret tickets, Injecting injecting, PodRemoval removal) {
        this.orders = orders;
        this.tickets = tickets;
        this.injecting = injecting;
        this.removal = removal;
    }

    /** Returns when the rollback injection was created, or empty if it does not exist. */
    Optional<Instant> began(EtcdRestore restore) {
        return orders.findWayBack(restore)
                .map(order -> Instant.parse(order.getMetadata().getCreationTimestamp()));
    }

    /**
     * Swaps the restore's injections for the rollback injection and deletes all other pods. The owner recreates them
     * with an init container that reverts the volume.
     *
     * @return what to wait for, or empty once only rollback pods are left
     */
    Optional<String> take(Run run) throws ProblemException, InterruptedException {
        // Create before deleting. While both injections exist, the gate rejects every pod. With neither, a pod would
        // start uninjected.
        RestoreInjection order = orders.ensure(run.restore(), InjectionOrder.wayBack(run));
        orders.withdrawWayForth(run.restore());
        tickets.remove(run.restore());
        if (!injecting.stands(run, order, OrderedRole.ROLLBACK)) {
            injecting.apply(run, order, OrderedRole.ROLLBACK);
            return Optional.of(
                    "updating the template of " + run.target().reference().text() + " for the rollback");
        }
        List<Pod> others = run.roles().stream()
                .flatMap(role -> run.pod(role.pod()).stream())
                .filter(pod -> !InjectedPod.isForWayBack(pod, run.token()))
                .toList();
        if (others.isEmpty()) {
            return Optional.empty();
        }
        Answer answer = injecting.ask(run, order, OrderedRole.ROLLBACK);
        return Optional.of(
                switch (answer) {
                    case Answer.Acts() -> {
                        others.stream()
                                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                                .forEach(pod -> removal.remove(pod, Haste.ORDERLY));
                        yield "waiting for pods to terminate: "
                                + others.stream()
                                        .map(pod -> pod.getMetadata().getName())
                                        .collect(Collectors.joining(", "));
                    }
                    case Answer.Not(String why) -> "the API server reports: " + why;
                });
    }
}
