package dev.rekindle.controller.restore.rollback;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.ArchiveReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.api.restore.UndoReport;
import dev.rekindle.common.ticket.OutputLine;
import dev.rekindle.common.ticket.OutputLine.TextField;
import dev.rekindle.controller.admission.AdmissionPolicies;
import dev.rekindle.controller.restore.rollback.ArchivePods.Outcome;
import dev.rekindle.controller.restore.rollback.RollbackProgress.OldClusterCheck;
import dev.rekindle.controller.restore.state.ArchiveReports;
import dev.rekindle.controller.restore.state.MemberConnector;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStatusDraft.AftermathReports;
import dev.rekindle.controller.restore.state.RunningMembers;
import dev.rekindle.controller.restore.state.TargetLock;
import dev.rekindle.controller.restore.state.TargetLock.LockOutcome;
import dev.rekindle.controller.restore.steps.PodRequests;
import dev.rekindle.controller.restore.steps.StopClientsStep;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.StatusText;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Answers {@code spec.undo} and keeps {@code status.undo} up to date. An accepted request becomes an ordinary rollback.
 * Each request is answered once: a refused one must not stop etcd days later, when its obstacle has gone.
 */
public final class UndoStep {
    private static final String CAUSE = "undone by the user";

    private final KubernetesClient client;
    private final TargetLock locks;
    private final ArchivePods pods;
    private final RunningMembers members;
    private final Clock clock;

    public UndoStep(KubernetesClient client, TargetLock locks, ArchivePods pods, MemberConnector etcd, Clock clock) {
        this.client = client;
        this.locks = locks;
        this.pods = pods;
        this.members = new RunningMembers(etcd);
        this.clock = clock;
    }

    /** Returns whether the user asked for an undo and has no answer yet. */
    public static boolean isPending(EtcdRestore restore, RestoreStatusDraft draft) {
        UndoReport report = draft.status().undo();
        return Boolean.TRUE.equals(restore.getSpec().undo())
                && (report == null || (report.requestTime() == null && report.refusalTime() == null));
    }

    /** Returns when the undo was accepted, if it was. */
    static Optional<Instant> requestTime(RestoreStatusDraft draft) {
        return Optional.ofNullable(draft.status().undo()).map(UndoReport::requestTime);
    }

    /**
     * Answers a pending request for a restore that has not ended, and returns whether there was one. The restore holds
     * the lock and has just created the archives, so the volumes need no check.
     */
    public boolean answerWhileRunning(RestoreContext context) {
        RestoreStatusDraft draft = context.draft();
        if (!isPending(context.restore(), draft)) {
            return false;
        }
        if (draft.phase() == RestorePhase.ROLLING_BACK) {
            recordAcceptance(draft);
        } else if (context.attempts() == 0) {
            recordAcceptance(draft);
            draft.transition(RestorePhase.CANCELLED, Reason.CANCELLED, CAUSE);
        } else {
            try {
                AdmissionPolicies.requireForRequest(client, context.restore().getSpec());
                UndoPolicy.findObstacle(context).ifPresentOrElse(cause -> refuse(draft, cause), () -> accept(context));
            } catch (ProblemException e) {
                refuse(draft, e.userMessage());
            }
        }
        return true;
    }

    /** Works on a pending request for an ended restore. Returns whether the check of the volumes continues. */
    public boolean answerAfterEnd(RestoreContext context, Optional<String> obstacle) throws InterruptedException {
        if (obstacle.isPresent()) {
            refuse(context.draft(), obstacle.get());
            removePods(context);
            return false;
        }
        Map<String, Outcome> checks = new LinkedHashMap<>();
        context.roles().forEach(role -> checks.put(role.pod(), check(context, role.pod())));
        if (checks.values().stream().anyMatch(Outcome.Running.class::isInstance)) {
            context.status()
                    .undo(new UndoReport(
                            true, "nothing was touched yet; checking the archives on the volumes", null, null));
            return true;
        }
        Optional<String> refusal = evaluate(context, checks);
        if (refusal.isEmpty() && !PodRequests.isConfirmed(context)) {
            context.status()
                    .undo(new UndoReport(true, "nothing was touched yet; " + PodRequests.advice(context), null, null));
            return true;
        }
        refusal.or(() -> lock(context)).ifPresentOrElse(cause -> refuse(context.draft(), cause), () -> accept(context));
        removePods(context);
        return false;
    }

    private void removePods(RestoreContext context) {
        if (!ArchiveReports.has(context.status().archives(), ArchiveReports.DELETING)) {
            pods.remove(context.restore());
        }
    }

    /** Checks a member's archives, or if it reported none, that its data directory needs none. */
    private Outcome check(RestoreContext context, String pod) {
        List<Outcome> outcomes = context.status().archives().stream()
                .filter(archive -> archive.pod().equals(pod))
                .filter(_ -> context.member(pod).map(RestoredMember::archive).isPresent())
                .map(archive -> requireArchived(pods.check(context, pod, archive.path()), archive))
                .toList();
        if (outcomes.isEmpty()) {
            return context.target()
                    .etcd()
                    .dataDirOf(pod)
                    .map(directory -> pods.check(context, pod, ArchiveReports.path(directory, context.token())))
                    .orElseGet(() -> new Outcome.Unavailable("its pod does not show the data directory"));
        }
        return Stream.of(Outcome.Running.class, Outcome.Refused.class, Outcome.Unavailable.class)
                .flatMap(worst -> outcomes.stream().filter(worst::isInstance))
                .findFirst()
                .orElse(outcomes.getFirst());
    }

    private static Outcome requireArchived(Outcome outcome, ArchiveReport archive) {
        return outcome instanceof Outcome.Done(OutputLine line)
                        && !line.text(TextField.FINDING).equals("Archived")
                ? new Outcome.Refused(archive.path() + " is gone; was the volume replaced?")
                : outcome;
    }

    /**
     * An etcd that serves is stopped only if a quorum of the old cluster was seen on the volumes. Without a quorum
     * there is nothing to protect, and the rollback itself deletes nothing.
     */
    private Optional<String> evaluate(RestoreContext context, Map<String, Outcome> checks) throws InterruptedException {
        var unchecked = new ArrayList<String>();
        for (Map.Entry<String, Outcome> check : checks.entrySet()) {
            if (check.getValue() instanceof Outcome.Refused(String cause)) {
                return Optional.of(check.getKey() + ": " + cause + "; restore a backup instead");
            }
            if (check.getValue() instanceof Outcome.Unavailable(String cause)) {
                unchecked.add(check.getKey() + ": " + cause);
            }
        }
        boolean isEnough = checks.size() - unchecked.size() >= OldClusterCheck.quorum(context.size());
        return isEnough || !members.find(context).hasQuorum()
                ? Optional.empty()
                : Optional.of("etcd is serving, and too few of its archives could be checked: "
                        + StatusText.grouped(unchecked));
    }

    /** Other restores respect the lock once the status is no longer terminal. */
    private Optional<String> lock(RestoreContext context) {
        String target = context.target().reference().text();
        return switch (locks.acquire(context.target().reference(), context.lock())) {
            case LockOutcome.Held() -> Optional.empty();
            case LockOutcome.Busy(String holder) -> Optional.of(target + " is locked by restore " + holder);
            case LockOutcome.Absent() -> Optional.of(target + " is gone or being deleted");
        };
    }

    private void accept(RestoreContext context) {
        StopClientsStep.forgetUnchanged(context.draft());
        recordAcceptance(context.draft());
        context.status()
                .terminal(false)
                .completionTime(null)
                .progress(null)
                .aftermath(AftermathReports.undone(context.status().aftermath()));
        context.draft().transition(RestorePhase.ROLLING_BACK, Reason.ROLLED_BACK, CAUSE);
    }

    private void recordAcceptance(RestoreStatusDraft draft) {
        draft.status().undo(new UndoReport(false, "the undo was accepted; see status.message", now(), null));
    }

    public void refuse(RestoreStatusDraft draft, String cause) {
        draft.status()
                .podRequest(null)
                .undo(new UndoReport(
                        false, StatusText.truncate("the undo was refused and touched nothing: " + cause), null, now()));
    }

    /** Reports whether an undo is possible. */
    public static void offer(RestoreContext context, Optional<String> obstacle) {
        if (context.restore().getSpec().existingData() == ExistingData.ARCHIVE
                || !context.status().archives().isEmpty()) {
            offer(
                    context.restore(),
                    context.draft(),
                    obstacle.isEmpty(),
                    obstacle.orElseGet(() -> UndoPolicy.describeEffect(context)));
        }
    }

    /** Keeps the answer to a request. A refusal goes when the user takes the request back. */
    public static void offer(EtcdRestore restore, RestoreStatusDraft draft, boolean possible, String message) {
        if (Boolean.TRUE.equals(draft.status().terminal())) {
            draft.status().podRequest(null);
        }
        if (!Boolean.TRUE.equals(restore.getSpec().undo()) || isPending(restore, draft)) {
            draft.status().undo(new UndoReport(possible, StatusText.truncate(message), null, null));
        }
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }
}
