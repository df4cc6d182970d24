package dev.rekindle.controller.restore.machine;

import static dev.rekindle.api.restore.RestorePhase.PROVING;
import static dev.rekindle.api.restore.RestorePhase.RESTORING;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.controller.restore.injection.InjectionDryRun;
import dev.rekindle.controller.restore.injection.LocalizeContainer.LocalizeImages;
import dev.rekindle.controller.restore.injection.RestoreInjections;
import dev.rekindle.controller.restore.injection.TemplateInjection;
import dev.rekindle.controller.restore.injection.TicketSecret;
import dev.rekindle.controller.restore.injection.TicketSecret.TicketProvider;
import dev.rekindle.controller.restore.rollback.ArchivePods;
import dev.rekindle.controller.restore.rollback.DeleteArchivesStep;
import dev.rekindle.controller.restore.rollback.RollbackPolicy;
import dev.rekindle.controller.restore.rollback.RollbackStep;
import dev.rekindle.controller.restore.rollback.RollbackStep.RollbackInjection;
import dev.rekindle.controller.restore.rollback.UndoPolicy;
import dev.rekindle.controller.restore.rollback.UndoStep;
import dev.rekindle.controller.restore.state.ArchiveReports;
import dev.rekindle.controller.restore.state.ClusterGuard;
import dev.rekindle.controller.restore.state.MemberConnector;
import dev.rekindle.controller.restore.state.MemberData;
import dev.rekindle.controller.restore.state.PodDeleter;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.controller.restore.state.RestoreStep;
import dev.rekindle.controller.restore.state.RestoreStep.StepResult;
import dev.rekindle.controller.restore.state.TargetLock;
import dev.rekindle.controller.restore.steps.AbortStep;
import dev.rekindle.controller.restore.steps.AwaitInitContainersStep;
import dev.rekindle.controller.restore.steps.AwaitInitContainersStep.PodLogs;
import dev.rekindle.controller.restore.steps.BackupBeforeStep;
import dev.rekindle.controller.restore.steps.CompleteStep;
import dev.rekindle.controller.restore.steps.CozystackMemberIds;
import dev.rekindle.controller.restore.steps.CreateInjectionStep;
import dev.rekindle.controller.restore.steps.EndingRestore;
import dev.rekindle.controller.restore.steps.PodReadiness;
import dev.rekindle.controller.restore.steps.PodRequests;
import dev.rekindle.controller.restore.steps.PodRollout;
import dev.rekindle.controller.restore.steps.RecreatePodsStep;
import dev.rekindle.controller.restore.steps.RestoreCleanup;
import dev.rekindle.controller.restore.steps.StopClientsStep;
import dev.rekindle.controller.restore.steps.VerifyMembersStep;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.restore.trial.Staging;
import dev.rekindle.controller.restore.trial.TrialStep;
import dev.rekindle.controller.restore.trial.TrialStep.TrialPods;
import dev.rekindle.controller.restore.trial.TrialStep.TrialTimeouts;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Runs a restore once the preflight has pinned its snapshot and token. Every round starts from live state and ends
 * with at most one status write, so another controller can take over at any point.
 */
public final class RestoreStateMachine {
    /** More status writes than this in one reconcile indicate a loop. */
    private static final int MAX_ROUNDS = 20;

    private final List<Stage> steps;
    private final RollbackStep rollback;
    private final AbortStep abort;
    private final UndoStep undo;
    private final EndedRestores ended;
    private final RevivedRestores revived;
    private final Unstaging unstaging;
    private final RestoreCleanup cleanup;
    private final StopClientsStep clients;
    private final CozystackMemberIds memberIds;
    private final TargetObserver observer;
    private final RestoreStatusStore statuses;
    private final Clock clock;

    /** Reads the target of a restore. */
    @FunctionalInterface
    public interface TargetObserver {
        /** Returns the target's live state. */
        ObservedTarget observe(EtcdRestore restore) throws ProblemException;
    }

    /** A step and the phase in which it runs. */
    private record Stage(RestorePhase phase, RestoreStep step) {}

    /**
     * Wires up the steps. The caller keeps ownership of the client and the watches.
     *
     * @param images the init container images for templates and trial pods; empty if none are configured
     */
    public RestoreStateMachine(
            TargetObserver observer,
            KubernetesClient client,
            Optional<LocalizeImages> images,
            TicketProvider issuer,
            MemberConnector etcd,
            PodWatches watches,
            TrialTimeouts limits,
            Clock clock) {
        var pods = new PodDeleter(client);
        var locks = new TargetLock(client);
        var tickets = new TicketSecret(client, issuer, clock);
        var trials = new TrialPods(client, pods);
        var injections = new RestoreInjections(client);
        var template = new TemplateInjection(client, images);
        var dryRun = new InjectionDryRun(client, template);
        var guard = new ClusterGuard(client);
        var rollout = new PodRollout(dryRun, pods);
        this.cleanup = new RestoreCleanup(injections, trials, tickets, template, locks, watches);

        this.clients = new StopClientsStep(client, clock);
        this.memberIds = new CozystackMemberIds(client);
        var backup = new BackupBeforeStep(client, etcd, injections, clock);
        this.steps = List.of(
                new Stage(RESTORING, locks::lockTarget),
                new Stage(RESTORING, tickets::issueTicket),
                new Stage(RESTORING, new TrialStep(etcd, trials, watches, injections, images, limits, clock)),
                new Stage(RESTORING, backup),
                new Stage(RESTORING, PodRequests::awaitCreator),
                new Stage(RESTORING, clients),
                new Stage(RESTORING, new CreateInjectionStep(injections, guard)),
                new Stage(RESTORING, new RecreatePodsStep(client, injections, template, dryRun, watches, pods, etcd)),
                new Stage(RESTORING, new AwaitInitContainersStep(new PodLogs(client, clock), clock)),
                new Stage(RESTORING, new VerifyMembersStep(etcd)),
                new Stage(PROVING, clients::resumeOperator),
                new Stage(
                        PROVING,
                        new CompleteStep(
                                etcd, new PodReadiness(client), guard, injections, watches, pods, rollout, cleanup)));

        var rollbackInjection = new RollbackInjection(injections, tickets, template, dryRun, pods);
        this.rollback = new RollbackStep(locks, clients, rollbackInjection, etcd, rollout, cleanup, clock);
        this.abort = new AbortStep(backup, guard, dryRun, pods, cleanup);
        var archives = new ArchivePods(trials, images, limits, clock);
        this.undo = new UndoStep(client, locks, archives, etcd, clock);
        this.ended = new EndedRestores(
                client, archives, observer, undo, new DeleteArchivesStep(archives, backup, etcd, clock));
        this.revived = new RevivedRestores(client, observer, cleanup, ended, clock);
        this.unstaging = new Unstaging(client, observer, trials, images, limits, clock);
        this.observer = observer;
        this.statuses = new RestoreStatusStore(client);
        this.clock = clock;
    }

    /** Ends what a restore of the control plane has brought back, and returns whether it did. Precedes every other write. */
    public boolean endIfRevived(EtcdRestore restore) {
        return revived.end(restore);
    }

    /**
     * Advances a restore that was read live and has a token.
     *
     * @return the delay until the next reconcile, or empty if the restore has ended
     */
    public Optional<Duration> advance(EtcdRestore read) throws InterruptedException {
        EtcdRestore restore = read;
        for (int i = 0; i < MAX_ROUNDS; i++) {
            if (RestoreStatusStore.isTerminal(restore)) {
                return Optional.empty();
            }
            RestoreStatusDraft draft = RestoreStatusDraft.of(restore, clock);
            StepResult result;
            try {
                result = runRound(restore, draft);
                if (Boolean.TRUE.equals(draft.status().terminal())) {
                    draft.status().podRequest(null);
                    memberIds.clear(restore, draft);
                    clients.resumeAll(restore, draft, true);
                }
            } catch (RuntimeException e) {
                if (reportFailure(restore, new FailedRound(e))) {
                    return Optional.empty();
                }
                throw e;
            }
            switch (result) {
                case StepResult.Again(), StepResult.Done() -> {}
                case StepResult.Wait(Reason reason, String message) ->
                    draft.transition(phaseWhileWaiting(draft, reason), reason, message);
                case StepResult.Failed(Reason reason, String message) ->
                    draft.transition(RestorePhase.FAILED, reason, message);
            }
            restore = statuses.write(restore, draft);
            if (result instanceof StepResult.Wait || RevivedRestores.wasWrittenSinceRevival(restore)) {
                break;
            }
        }
        return Optional.of(PollInterval.of(RestoreStatusDraft.of(restore, clock)));
    }

    /**
     * Answers {@code undo} and {@code deleteArchives} of a restore that was read live and has ended, and refreshes its
     * reports. An accepted undo makes the restore run again.
     *
     * @return the delay until the next reconcile, or empty if nothing is in progress
     */
    public Optional<Duration> reconcileEnded(EtcdRestore read) throws InterruptedException {
        EtcdRestore restore = unstaging.run(read);
        RestoreStatusDraft draft = RestoreStatusDraft.of(restore, clock);
        boolean isBusy;
        try {
            isBusy = ended.run(restore, draft);
        } catch (RuntimeException e) {
            RestoreStatusDraft stored = RestoreStatusDraft.of(restore, clock);
            ended.enforceDeadline(restore, stored, new FailedRound(e).describe());
            statuses.write(restore, stored);
            throw e;
        }
        draft.confirmConditions();
        if (!RestoreStatusStore.isTerminal(statuses.write(restore, draft))) {
            return Optional.of(Duration.ZERO);
        }
        return isBusy || Unstaging.isDue(restore) ? Optional.of(PollInterval.DEFAULT) : Optional.empty();
    }

    /** Deletes the staged copies of a restore that was read live and has ended. Returns a delay if work is left. */
    public Optional<Duration> unstage(EtcdRestore restore) {
        return Unstaging.isDue(unstaging.run(restore)) ? Optional.of(PollInterval.DEFAULT) : Optional.empty();
    }

    /** Removes whatever a restore with a token may have left behind, however it ended. */
    public void cleanup(EtcdRestore restore) {
        cleanup.removeAll(restore);
    }

    /**
     * Keeps status and deadlines working while the steps throw. Returns whether the restore has ended. That takes two failed
     * rounds in a row, so that one lost request after a long outage does not end a rollback.
     */
    private boolean reportFailure(EtcdRestore restore, FailedRound round) {
        RestoreStatusDraft draft = RestoreStatusDraft.of(restore, clock);
        if (!draft.isEnding()) {
            Optional<StepResult> stop = stopIfCancelledOrLate(restore, draft);
            if (stop.orElse(null) instanceof StepResult.Failed(Reason reason, String message)) {
                draft.transition(RestorePhase.FAILED, reason, message);
            } else if (stop.isEmpty() && round.isLikelyToLast()) {
                draft.transition(draft.phase(), draft.reason(), round.describe());
            }
        } else {
            var ending = new EndingRestore(restore, draft);
            if (ending.isOverdue() && FailedRound.isReportedIn(ending)) {
                abandon(ending, round);
            } else {
                boolean isReported = ending.isOverdue() || round.isLikelyToLast();
                draft.transition(
                        draft.phase(), draft.reason(), isReported ? ending.waiting(round.describe()) : draft.message());
            }
        }
        return RestoreStatusStore.isTerminal(statuses.write(restore, draft));
    }

    /** The lock of an ended restore counts as free, and the finalizer repeats the cleanup. */
    private void abandon(EndingRestore ending, FailedRound round) {
        boolean isClean = cleanup.tryRemoveAll(ending.restore());
        ending.finish(
                ending.isRollback() ? RestorePhase.FAILED : ending.draft().phase(),
                "Its " + (ending.isRollback() ? "rollback" : "cleanup") + " was stopped at its deadline, because "
                        + round.describe()
                        + ". Fix that, then see status.members and check etcd's pods"
                        + (isClean ? "" : "; deleting this EtcdRestore removes what it has left behind"));
        ending.draft().status().podRequest(null);
        clients.resumeAll(ending.restore(), ending.draft(), false);
    }

    private StepResult runRound(EtcdRestore restore, RestoreStatusDraft draft) throws InterruptedException {
        try {
            var context = new RestoreContext(restore, observer.observe(restore), draft);
            try {
                StepResult result = undo.answerWhileRunning(context) ? new StepResult.Again() : runPhase(context);
                return PodRequests.update(context, result);
            } finally {
                // A step that throws may have changed the members before.
                MemberData.update(context);
                Staging.update(context);
                ArchiveReports.update(context);
                UndoStep.offer(context, UndoPolicy.findObstacle(context));
            }
        } catch (ProblemException e) {
            return switch (draft.phase()) {
                case ROLLING_BACK -> rollback.onProblem(restore, draft, e);
                case FAILED, CANCELLED -> abort.onProblem(restore, draft, e);
                default -> onProblem(restore, draft, e);
            };
        }
    }

    private StepResult runPhase(RestoreContext context) throws ProblemException, InterruptedException {
        return switch (context.draft().phase()) {
            case ROLLING_BACK -> rollback.run(context);
            case FAILED, CANCELLED -> RollbackPolicy.startIfDue(context) ? new StepResult.Again() : abort.run(context);
            default -> RollbackPolicy.decide(context, runSteps(context));
        };
    }

    /** Runs the steps of the current phase up to the first that is not done. */
    private StepResult runSteps(RestoreContext context) throws ProblemException, InterruptedException {
        RestorePhase phase = context.draft().phase() == PROVING ? PROVING : RESTORING;
        StepResult result =
                stopIfCancelledOrLate(context.restore(), context.draft()).orElseGet(StepResult.Done::new);
        for (Stage stage : steps) {
            if (stage.phase() == phase && result instanceof StepResult.Done) {
                result = stage.step().run(context);
            }
        }
        return result;
    }

    /** Waits for a problem to clear, unless the target is gone. */
    private static StepResult onProblem(EtcdRestore restore, RestoreStatusDraft draft, ProblemException problem) {
        if (problem.reason() == Reason.TARGET_NOT_FOUND && !RestoreContext.isCancelled(restore)) {
            return new StepResult.Failed(Reason.TARGET_CHANGED, problem.userMessage());
        }
        return stopIfCancelledOrLate(restore, draft)
                .orElseGet(() -> new StepResult.Wait(problem.reason(), problem.userMessage()));
    }

    private static Optional<StepResult> stopIfCancelledOrLate(EtcdRestore restore, RestoreStatusDraft draft) {
        if (RestoreContext.isCancelled(restore)) {
            draft.transition(RestorePhase.CANCELLED, Reason.CANCELLED, "cancelled by the user");
            return Optional.of(new StepResult.Again());
        }
        String timeout = restore.getSpec().timeout();
        if (draft.isOlderThan(DurationText.parse(timeout))) {
            String message = "it took longer than " + timeout + "; last status: " + draft.message();
            return Optional.of(new StepResult.Failed(Reason.DEADLINE_EXCEEDED, message));
        }
        return Optional.empty();
    }

    private static RestorePhase phaseWhileWaiting(RestoreStatusDraft draft, Reason reason) {
        return switch (draft.phase()) {
            case PROVING, ROLLING_BACK, FAILED, CANCELLED -> draft.phase();
            default -> reason == Reason.TARGET_BUSY ? RestorePhase.WAITING : RESTORING;
        };
    }
}
