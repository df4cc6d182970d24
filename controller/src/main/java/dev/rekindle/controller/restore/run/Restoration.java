package dev.rekindle.controller.restore.run;

import static dev.rekindle.api.restore.RestorePhase.PROVING;
import static dev.rekindle.api.restore.RestorePhase.RESTORING;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.controller.restore.run.LocalizeContainer.LocalizeImages;
import dev.rekindle.controller.restore.run.RestoreStep.StepResult;
import dev.rekindle.controller.restore.run.RollingBack.Recalling;
import dev.rekindle.controller.restore.run.TicketSecret.TicketValues;
import dev.rekindle.controller.restore.run.TrialStep.TrialLimits;
import dev.rekindle.controller.restore.run.TrialStep.TrialPods;
import dev.rekindle.controller.restore.run.Watching.PodLogs;
import dev.rekindle.controller.restore.target.TargetFacts;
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
public final class Restoration {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** More status writes than this in one reconcile indicate a loop. */
    private static final int MAX_ROUNDS = 20;

    private final List<Stage> steps;
    private final RollingBack rollback;
    private final Ending abort;
    private final Release release;
    private final Observation observation;
    private final StatusStore statuses;
    private final Clock clock;

    /** Reads the target of a restore. */
    @FunctionalInterface
    public interface Observation {
        /** Returns the target's live state. */
        TargetFacts observe(EtcdRestore restore) throws ProblemException;
    }

    /** A step and the phase in which it runs. */
    private record Stage(RestorePhase phase, RestoreStep step) {}

    /**
     * Wires up the steps. The caller keeps ownership of the client and the watches.
     *
     * @param images the init container images for templates and trial pods; empty if none are configured
     */
    public Restoration(
            Observation observation,
            KubernetesClient client,
            Optional<LocalizeImages> images,
            TicketValues issuer,
            MemberEtcd etcd,
            PodWatches watches,
            TrialLimits limits,
            Clock clock) {
        var pods = new PodRemoval(client);
        var locks = new TargetLock(client);
        var tickets = new TicketSecret(client, issuer, clock);
        var trials = new TrialPods(client, pods);
        var injections = new InjectionOrder(client);
        var template = new TemplateInjection(client, images);
        var dryRun = new Handshake(client, template);
        var guard = new ClusterGuard(client);
        var rollout = new Renewing(dryRun, pods);
        this.release = new Release(injections, trials, tickets, template, locks, watches);

        this.steps = List.of(
                new Stage(RESTORING, locks::lockTarget),
                new Stage(RESTORING, tickets::issueTicket),
                new Stage(RESTORING, new TrialStep(etcd, trials, injections, images, limits, clock)),
                new Stage(RESTORING, new Ordering(injections, guard)),
                new Stage(RESTORING, new Calling(client, injections, template, dryRun, watches, pods)),
                new Stage(RESTORING, new Watching(new PodLogs(client, clock), clock)),
                new Stage(RESTORING, new Proving(etcd)),
                new Stage(PROVING, new Completion(etcd, guard, injections, watches, pods, rollout, release)));

        var rollbackInjection = new Recalling(injections, tickets, template, dryRun, pods);
        this.rollback = new RollingBack(locks, rollbackInjection, new OldCluster(etcd), rollout, release, clock);
        this.abort = new Ending(guard, dryRun, pods, release);
        this.observation = observation;
        this.statuses = new StatusStore(client);
        this.clock = clock;
    }

    /**
     * Advances a restore that was read live and has a token.
     *
     * @return the delay until the next reconcile, or empty if the restore has ended
     */
    public Optional<Duration> advance(EtcdRestore read) throws InterruptedException {
        EtcdRestore restore = read;
        for (int i = 0; i < MAX_ROUNDS; i++) {
            if (StatusStore.isTerminal(restore)) {
                return Optional.empty();
            }
            StatusDraft draft = StatusDraft.of(restore, clock);
            StepResult result = runRound(restore, draft);
            switch (result) {
                case StepResult.Again(), StepResult.Done() -> {}
                case StepResult.Wait(Reason reason, String message) ->
                    draft.say(phaseWhileWaiting(draft, reason), reason, message);
                case StepResult.Failed(Reason reason, String message) ->
                    draft.say(RestorePhase.FAILED, reason, message);
            }
            restore = statuses.write(restore, draft);
            if (result instanceof StepResult.Wait) {
                break;
            }
        }
        return Optional.of(POLL_INTERVAL);
    }

    /** Removes whatever a restore with a token may have left behind, however it ended. */
    public void release(EtcdRestore restore) {
        release.everything(restore);
    }

    private StepResult runRound(EtcdRestore restore, StatusDraft draft) throws InterruptedException {
        try {
            var context = new Run(restore, observation.observe(restore), draft);
            return switch (draft.phase()) {
                case ROLLING_BACK -> rollback.run(context);
                case FAILED, CANCELLED -> TurningBack.begins(context) ? new StepResult.Again() : abort.run(context);
                default -> TurningBack.decide(context, runSteps(context));
            };
        } catch (ProblemException e) {
            return switch (draft.phase()) {
                case ROLLING_BACK -> rollback.unseen(restore, draft, e);
                case FAILED, CANCELLED -> abort.onProblem(restore, draft, e);
                default -> onProblem(restore, draft, e);
            };
        }
    }

    /** Runs the steps of the current phase up to the first that is not done. */
    private StepResult runSteps(Run context) throws ProblemException, InterruptedException {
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
    private static StepResult onProblem(EtcdRestore restore, StatusDraft draft, ProblemException problem) {
        if (problem.reason() == Reason.TARGET_NOT_FOUND && !Run.isUnwanted(restore)) {
            return new StepResult.Failed(Reason.TARGET_CHANGED, problem.sentence());
        }
        return stopIfCancelledOrLate(restore, draft)
                .orElseGet(() -> new StepResult.Wait(problem.reason(), problem.sentence()));
    }

    private static Optional<StepResult> stopIfCancelledOrLate(EtcdRestore restore, StatusDraft draft) {
        if (Run.isUnwanted(restore)) {
            draft.say(RestorePhase.CANCELLED, Reason.CANCELLED, "cancelled by the user");
            return Optional.of(new StepResult.Again());
        }
        String timeout = restore.getSpec().timeout();
        if (draft.isOlderThan(DurationText.parse(timeout))) {
            String message = "it took longer than " + timeout + "; last status: " + draft.message();
            return Optional.of(new StepResult.Failed(Reason.DEADLINE_EXCEEDED, message));
        }
        return Optional.empty();
    }

    private static RestorePhase phaseWhileWaiting(StatusDraft draft, Reason reason) {
        return switch (draft.phase()) {
            case PROVING, ROLLING_BACK, FAILED, CANCELLED -> draft.phase();
            default -> reason == Reason.TARGET_BUSY ? RestorePhase.WAITING : RESTORING;
        };
    }
}
