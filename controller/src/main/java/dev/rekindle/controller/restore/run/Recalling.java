package dev.rekindle.controller.restore.run;

import dev.rekindle.api.internal.OrderedRole;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.restore.run.PodRemoval.Haste;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Gets the rollback init container into the pods. */
final class Recalling {
    private final InjectionOrder orders;
    private final TicketSecret tickets;
    private final TemplateInjection template;
    private final Handshake handshake;
    private final PodRemoval removal;

    Recalling(
            InjectionOrder orders,
            TicketSecret tickets,
            TemplateInjection template,
            Handshake handshake,
            PodRemoval removal) {
        this.orders = orders;
        this.tickets = tickets;
        this.template = template;
        this.handshake = handshake;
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
    Optional<String> take(Run context) throws ProblemException, InterruptedException {
        // Create before deleting. While both injections exist, the gate rejects every pod. With neither, a pod would
        // start uninjected.
        RestoreInjection order = orders.ensure(context.restore(), InjectionOrder.wayBack(context));
        orders.withdrawWayForth(context.restore());
        tickets.remove(context.restore());
        if (template.needsPatch(context, order, OrderedRole.ROLLBACK)) {
            template.apply(context.target(), order, OrderedRole.ROLLBACK);
            return Optional.of(
                    "updating the template of " + context.target().reference().text() + " for the rollback");
        }
        List<Pod> others = context.pods()
                .filter(pod -> !InjectedPod.isForWayBack(pod, context.token()))
                .toList();
        if (others.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> problem = handshake.ask(context, order, OrderedRole.ROLLBACK);
        if (problem.isPresent()) {
            return Optional.of("the API server reports: " + problem.get());
        }
        removal.deleteAll(others, Haste.ORDERLY);
        return Optional.of("waiting for pods to terminate: " + Renewing.names(others));
    }
}
