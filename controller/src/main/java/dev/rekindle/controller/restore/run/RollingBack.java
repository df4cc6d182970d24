package dev.rekindle.controller.restore.run;

import dev.rekindle.api.Reason;
import dev.rekindle.api.internal.OrderedRole;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.controller.restore.run.MemberNews.MemberState;
import dev.rekindle.controller.restore.run.PodRemoval.Haste;
import dev.rekindle.controller.restore.run.RestoreStep.StepResult;
import dev.rekindle.controller.restore.run.TargetLock.LockOutcome;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Sentences;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Rolls back an in-place restore whose data does not boot or fails verification: puts the old data back on each volume
 * and waits until it serves. The rollback gets its own {@code spec.timeout}, and cancelling does not interrupt it.
 */
final class RollingBack implements RestoreStep {
    /** Separates the cause from the progress in {@code status.message}, and is parsed from there. */
    private static final String SINCE = ". Rolling back: ";

    /** Restore, rollback and pod rollout each get one {@code spec.timeout}. */
    private static final int WAYS = 3;

    private static final int SHORTEST_CAUSE = 200;

    private final TargetLock locks;
    private final Recalling recalling;
    private final OldCluster cluster;
    private final Renewing renewing;
    private final Release release;
    private final Clock clock;

    RollingBack(
            TargetLock locks,
            Recalling recalling,
            OldCluster cluster,
            Renewing renewing,
            Release release,
            Clock clock) {
        this.locks = locks;
        this.recalling = recalling;
        this.cluster = cluster;
        this.renewing = renewing;
        this.release = release;
        this.clock = clock;
    }

    @Override
    public StepResult run(Run context) throws ProblemException, InterruptedException {
        switch (locks.acquire(context.target().reference(), context.lock())) {
            case LockOutcome.Held() -> {}
            case LockOutcome.Busy(String holder) -> {
                // The lock is released just before the final status write, so another restore can take it in between.
                return failed(
                        context,
                        "restore " + holder + " has locked the target; see status.members" + Renewing.left(context));
            }
            case LockOutcome.Absent() -> {
                return failed(
                        context,
                        context.target().reference().text() + " is gone or being deleted" + Renewing.left(context));
            }
        }
        return isBackInService(context) ? renew(context) : goBack(context);
    }

    private StepResult goBack(Run context) throws ProblemException, InterruptedException {
        Optional<String> others = recalling.take(context);
        var members = ReturningMembers.of(context);
        context.status().members(members.reports());
        if (others.isPresent()) {
            return goOn(context.restore(), context.draft(), others.get());
        }
        List<MemberNews> underWay = members.underWay();
        if (!underWay.isEmpty() && !isLate(context.restore(), context.draft())) {
            return goOn(context.restore(), context.draft(), Watching.words(underWay));
        }
        return switch (look(context, members)) {
            case OldCluster.Found.NotYet(String message) -> notInService(context, members, message);
            case OldCluster.Found.Serves(String id, List<String> silent) ->
                Renewing.due(context).isEmpty()
                                || members.back().size() < context.roles().size()
                        ? served(context, id, silent, members.refusals() + members.late())
                        : letGo(context);
        };
    }

    private OldCluster.Found look(Run context, ReturningMembers members) throws ProblemException {
        List<Pod> back = members.back();
        return members.areEnough()
                ? cluster.look(context, back, context.size(), context.restoredClusterId())
                : new OldCluster.Found.NotYet("the old data is back in place on " + back.size() + " of "
                        + context.size() + " members, so there is no quorum" + members.refusals());
    }

    /**
     * Waits while time or the user can help. If only the user can, cancelling ends the restore at once; the commands
     * still work afterwards.
     */
    private StepResult notInService(Run context, ReturningMembers members, String message) {
        String instructions = members.instructions();
        boolean isUnderWay = members.areEnough() || !members.underWay().isEmpty();
        boolean isAwaited = !instructions.isEmpty() && !Run.isUnwanted(context.restore());
        String state = message + members.late();
        return isUnderWay || isAwaited
                ? goOn(context.restore(), context.draft(), state + instructions)
                : failed(context, state + Renewing.left(context) + instructions);
    }

    /** Handles an unreadable target: retries unless it is gone. */
    StepResult unseen(EtcdRestore restore, StatusDraft draft, ProblemException problem) {
        return problem.reason() == Reason.TARGET_NOT_FOUND
                ? end(restore, draft, RestorePhase.FAILED, "It was not rolled back: " + problem.sentence())
                : goOn(restore, draft, problem.sentence());
    }

    /**
     * Deletes the injection so that the pods can get their probes back. The status must first record that all members
     * are rolled back, or the injection would be created again.
     */
    private StepResult letGo(Run context) {
        if (!allBack(context.restore())) {
            return new StepResult.Again();
        }
        release.injection(context.restore());
        return goOn(
                context.restore(),
                context.draft(),
                "the old data is in service again; recreating its pods with their probes");
    }

    /** Returns whether all members are rolled back and the injection is deleted. */
    private boolean isBackInService(Run context) {
        return allBack(context.restore()) && recalling.began(context.restore()).isEmpty();
    }

    private static boolean allBack(EtcdRestore restore) {
        List<RestoredMember> members = Optional.ofNullable(restore.getStatus())
                .map(EtcdRestoreStatus::members)
                .orElse(List.of());
        return !members.isEmpty()
                && members.stream()
                        .allMatch(member -> MemberState.ROLLED_BACK.toString().equals(member.state()));
    }

    /** Recreates one pod at a time, each once all members follow one leader. */
    private StepResult renew(Run context) throws ProblemException {
        List<Pod> pods = context.pods().toList();
        List<Pod> due = Renewing.due(context);
        return switch (cluster.look(context, pods, context.size(), context.restoredClusterId())) {
            case OldCluster.Found.NotYet(String message) -> goOn(context.restore(), context.draft(), message);
            case OldCluster.Found.Serves(String id, List<String> silent) -> {
                int serving = pods.size() - silent.size();
                boolean whole = serving == context.roles().size();
                if ((whole && due.isEmpty()) || isLate(context.restore(), context.draft())) {
                    yield served(context, id, silent, "");
                }
                yield goOn(
                        context.restore(),
                        context.draft(),
                        "the old data is in service again; "
                                + (whole
                                        ? renewing.take(context, due)
                                        : serving + " of " + context.roles().size() + " members serve"));
            }
        };
    }

    private StepResult served(Run context, String id, List<String> silent, String refusals) {
        return end(
                context.restore(),
                context.draft(),
                // A restore that was cancelled before it changed any data ends as Cancelled.
                context.draft().reason() == Reason.CANCELLED ? RestorePhase.CANCELLED : RestorePhase.ROLLED_BACK,
                "It was rolled back: the old data is in service again, in cluster " + id
                        + (silent.isEmpty() ? "" : "; not answering yet: " + String.join(", ", silent))
                        + refusals
                        + "; any restored data is kept on the volumes, see status.members"
                        + Renewing.left(context));
    }

    private StepResult goOn(EtcdRestore restore, StatusDraft draft, String message) {
        return isLate(restore, draft)
                ? end(
                        restore,
                        draft,
                        RestorePhase.FAILED,
                        "Its rollback took longer than " + restore.getSpec().timeout()
                                + " and was stopped; last status: " + message)
                : new StepResult.Wait(draft.reason(), sentence(draft, SINCE + message));
    }

    /**
     * The rollback has {@code spec.timeout} from the creation of its injection. The pod rollout afterwards gets the
     * same again.
     */
    private boolean isLate(EtcdRestore restore, StatusDraft draft) {
        Duration timeout = DurationText.parse(restore.getSpec().timeout());
        return recalling
                .began(restore)
                .map(began -> clock.instant().isAfter(began.plus(timeout)))
                .orElseGet(() -> draft.isOlderThan(timeout.multipliedBy(WAYS)));
    }

    private StepResult failed(Run context, String message) {
        return end(context.restore(), context.draft(), RestorePhase.FAILED, "Its rollback did not finish: " + message);
    }

    private StepResult end(EtcdRestore restore, StatusDraft draft, RestorePhase how, String sentence) {
        release.everything(restore);
        draft.end(how, draft.reason(), sentence(draft, ". " + sentence));
        return new StepResult.Done();
    }

    /** Joins cause and progress. Truncates the cause if needed, because the rest may end with a command. */
    private static String sentence(StatusDraft draft, String rest) {
        return Sentences.fitted(cause(draft), Math.max(SHORTEST_CAUSE, Sentences.LONGEST - rest.length())) + rest;
    }

    private static String cause(StatusDraft draft) {
        String message = draft.message();
        int since = message.indexOf(SINCE);
        return since < 0 ? message : message.substring(0, since);
    }

    /** Gets the rollback init container into the pods. */
    static final class Recalling {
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
            // Create before deleting. While both injections exist, the gate rejects every pod. With neither, a pod
            // would
            // start uninjected.
            RestoreInjection order = orders.ensure(context.restore(), InjectionOrder.wayBack(context));
            orders.withdrawWayForth(context.restore());
            tickets.remove(context.restore());
            if (template.needsPatch(context, order, OrderedRole.ROLLBACK)) {
                template.apply(context.target(), order, OrderedRole.ROLLBACK);
                return Optional.of("updating the template of "
                        + context.target().reference().text() + " for the rollback");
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
}
