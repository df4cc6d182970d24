package dev.rekindle.controller.restore.steps;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.api.restore.StopReport;
import dev.rekindle.controller.restore.clients.PausableOwner;
import dev.rekindle.controller.restore.clients.Stoppable;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.MemberData;
import dev.rekindle.controller.restore.state.MemberPodState.MemberState;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStatusDraft.AftermathReports;
import dev.rekindle.controller.restore.state.RestoreStep;
import dev.rekindle.controller.restore.state.RestoreStep.StepResult;
import dev.rekindle.controller.restore.target.ObservedTarget.OwnerLayout;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.status.Problems.ApiRejection;
import dev.rekindle.controller.status.StatusText;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Pauses owners and scales clients to zero before etcd stops, and reverts both when the restore ends. The status records what an object
 * had before it is changed, so any controller can revert it.
 */
public final class StopClientsStep implements RestoreStep {
    private static final String STOPPING = "Stopping";
    private static final String STOPPED = "Stopped";
    private static final String RESUMED = "Resumed";
    private static final String UNCHANGED = "Unchanged";
    private static final String NOT_RESUMED = "NotResumed";

    private final KubernetesClient client;
    private final Clock clock;

    public StopClientsStep(KubernetesClient client, Clock clock) {
        this.client = client;
        this.clock = clock;
    }

    @Override
    public StepResult run(RestoreContext context) {
        RestoreStatusDraft draft = context.draft();
        // A paused operator would not create the first pod of a new cluster.
        boolean pausesOperator = context.target().layout() == OwnerLayout.OPERATOR_MEMBERS
                && (context.needsPodCreator()
                        || context.pods().anyMatch(pod -> InjectedPod.hasToken(pod, context.token())));
        List<Stoppable> all = objects(context.restore(), pausesOperator);
        List<Stoppable> unrecorded = all.stream()
                .filter(object -> report(draft, object)
                        .filter(report -> isHeld(report) || report.state().equals(UNCHANGED))
                        .isEmpty())
                .toList();
        if (!unrecorded.isEmpty()) {
            unrecorded.forEach(object -> record(draft, object));
            return new StepResult.Again();
        }
        var running = new ArrayList<String>();
        for (Stoppable object : all) {
            report(draft, object)
                    .filter(StopClientsStep::isHeld)
                    .flatMap(report -> stop(draft, object, report))
                    .ifPresent(running::add);
        }
        return running.isEmpty()
                ? new StepResult.Done()
                : new StepResult.Wait(
                        Reason.RUNNING, "stopping what uses or manages etcd: " + StatusText.grouped(running));
    }

    private static void record(RestoreStatusDraft draft, Stoppable object) {
        int replicas = object.replicas().orElse(0);
        // An undo finds an object as the restore had to leave it.
        Optional<StopReport> left = report(draft, object)
                .filter(report -> replicas == 0 && report.state().equals(NOT_RESUMED));
        put(
                draft,
                left.map(report -> with(report, STOPPING, null))
                        .orElseGet(() -> new StopReport(
                                object.text(),
                                replicas == 0 ? UNCHANGED : STOPPING,
                                object instanceof PausableOwner ? null : replicas,
                                null)));
    }

    /** Returns what to wait for. An object that starts again later is stopped again, but etcd does not wait for that. */
    private Optional<String> stop(RestoreStatusDraft draft, Stoppable object, StopReport report) {
        boolean wasStopped = report.state().equals(STOPPED);
        if (object.replicas().orElse(0) > 0) {
            object.scale(0, false);
            if (wasStopped && report.message() == null) {
                String message = "another writer started " + object.text()
                        + " during the restore; restart it afterwards, and pause that writer next time";
                draft.warn(message);
                put(draft, with(report, STOPPED, message));
            }
        }
        Optional<String> running = wasStopped ? Optional.empty() : object.describeRunning(clock.instant());
        if (!wasStopped && running.isEmpty()) {
            put(draft, with(report, STOPPED, null));
        }
        return running;
    }

    /** Makes an undo look again at what the restore found stopped, since it may run by now. */
    public static void forgetUnchanged(RestoreStatusDraft draft) {
        draft.status()
                .stopped(draft.status().stopped().stream()
                        .filter(report -> !report.state().equals(UNCHANGED))
                        .toList());
    }

    /** Resumes etcd-operator once the members are verified, so that it adds those that are missing. */
    public StepResult resumeOperator(RestoreContext context) {
        Stoppable operator = operator(context.restore());
        report(context.draft(), operator)
                .filter(StopClientsStep::isHeld)
                .ifPresent(report -> resume(context.draft(), operator, report));
        return new StepResult.Done();
    }

    /**
     * Reverts everything for a restore that is about to be written as ended, clients first.
     *
     * @param mayRetry whether to throw if a request fails for a passing reason
     */
    public void resumeAll(EtcdRestore restore, RestoreStatusDraft draft, boolean mayRetry) {
        var left = new ArrayList<String>();
        for (Stoppable object : objects(restore, true).reversed()) {
            report(draft, object).filter(StopClientsStep::isHeld).ifPresent(report -> {
                Optional<String> cause = object.equals(operator(restore)) && !isOldClusterWhole(draft)
                        ? Optional.of("the operator would delete the volume of a member that does not serve")
                        : tryResume(draft, object, report, mayRetry);
                cause.ifPresent(why -> {
                    String message = object.text() + " stays stopped, because " + why + ". To resume it, run: "
                            + object.resumeCommand(replicas(report));
                    put(draft, with(report, NOT_RESUMED, StatusText.truncate(message)));
                    draft.warn(message);
                    left.add(object.text());
                });
            });
        }
        if (!left.isEmpty()) {
            draft.finish(
                    draft.phase(),
                    draft.reason(),
                    "still stopped: " + String.join(", ", left) + ", see status.stopped; " + draft.message());
        } else if (!restore.getSpec().clients().isEmpty()) {
            draft.status()
                    .aftermath(
                            AftermathReports.withRestartedClients(draft.status().aftermath()));
        }
    }

    private static boolean isOldClusterWhole(RestoreStatusDraft draft) {
        List<RestoredMember> members = draft.status().members();
        return Objects.requireNonNullElse(draft.status().attempts(), 0) == 0
                || (draft.phase() != RestorePhase.FAILED
                        && !members.isEmpty()
                        && members.stream().allMatch(member -> MemberData.is(member, MemberState.ROLLED_BACK)));
    }

    /** Returns why the object was not resumed. */
    private static Optional<String> tryResume(
            RestoreStatusDraft draft, Stoppable object, StopReport report, boolean mayRetry) {
        try {
            resume(draft, object, report);
            return Optional.empty();
        } catch (KubernetesClientException e) {
            if (mayRetry && !ApiRejection.needsUserAction(e)) {
                throw e;
            }
            return Optional.of("the API server answered: " + ApiRejection.message(e));
        }
    }

    /** Leaves the replicas that somebody else has set meanwhile. */
    private static void resume(RestoreStatusDraft draft, Stoppable object, StopReport report) {
        OptionalInt found = object.replicas();
        if (found.equals(OptionalInt.of(0))) {
            object.scale(replicas(report), false);
        }
        put(
                draft,
                found.isEmpty()
                        ? with(report, NOT_RESUMED, "it was deleted")
                        : with(report, RESUMED, report.message()));
    }

    private List<Stoppable> objects(EtcdRestore restore, boolean withOperator) {
        return Stream.concat(
                        Stream.of(operator(restore)).filter(_ -> withOperator), Stoppable.of(client, restore).stream())
                .toList();
    }

    private Stoppable operator(EtcdRestore restore) {
        return PausableOwner.ofEtcdCluster(
                client,
                restore.getMetadata().getNamespace(),
                Targets.reference(restore).name());
    }

    private static int replicas(StopReport report) {
        return Objects.requireNonNullElse(report.replicas(), 1);
    }

    private static boolean isHeld(StopReport report) {
        return report.state().equals(STOPPING) || report.state().equals(STOPPED);
    }

    private static Optional<StopReport> report(RestoreStatusDraft draft, Stoppable object) {
        return draft.status().stopped().stream()
                .filter(report -> report.object().equals(object.text()))
                .findFirst();
    }

    private static StopReport with(StopReport report, String state, @Nullable String message) {
        return new StopReport(report.object(), state, report.replicas(), message);
    }

    private static void put(RestoreStatusDraft draft, StopReport report) {
        var all = new LinkedHashMap<String, StopReport>();
        draft.status().stopped().forEach(one -> all.put(one.object(), one));
        all.put(report.object(), report);
        draft.status().stopped(List.copyOf(all.values()));
    }
}
