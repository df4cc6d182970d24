package dev.rekindle.controller.restore.trial;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.common.ticket.OutputLine;
import dev.rekindle.common.ticket.OutputLine.TextField;
import dev.rekindle.controller.kube.PodStartProblem;
import dev.rekindle.controller.restore.injection.LocalizeContainer.LocalizeImages;
import dev.rekindle.controller.restore.injection.RestoreInjections;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.MemberConnector;
import dev.rekindle.controller.restore.state.PodDeleter;
import dev.rekindle.controller.restore.state.PodDeleter.GracePeriod;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreContext.RestoreOwnership;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStep;
import dev.rekindle.controller.restore.state.RestoreStep.StepResult;
import dev.rekindle.controller.restore.state.RunningMembers;
import dev.rekindle.controller.restore.state.RunningMembers.Responders;
import dev.rekindle.controller.restore.target.DataVolume.DataMount;
import dev.rekindle.controller.restore.trial.TrialPod.MemberVolume;
import dev.rekindle.controller.restore.trial.TrialPod.TrialVolumeSpace;
import dev.rekindle.controller.status.Problems.ApiRejection;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Runs trial pods before any old pod is deleted. They read the snapshot on each node with a running member, then check
 * that each member's volume has space for it. If no member runs, there is nothing to protect.
 *
 * <p>This precedes the injection, because a member's pod that happened to be recreated would otherwise be restored.
 */
public final class TrialStep implements RestoreStep {
    private static final int QUORUM_CHECKS = 5;
    private static final String MEASURING = "it measures the free space on the volume";

    private final RunningMembers members;
    private final TrialPods pods;
    private final RestoreInjections injections;
    private final Optional<LocalizeImages> images;
    private final TrialTimeouts limits;
    private final Clock clock;

    public TrialStep(
            MemberConnector etcd,
            TrialPods pods,
            RestoreInjections injections,
            Optional<LocalizeImages> images,
            TrialTimeouts limits,
            Clock clock) {
        this.members = new RunningMembers(etcd);
        this.pods = pods;
        this.injections = injections;
        this.images = images;
        this.limits = limits;
        this.clock = clock;
    }

    @Override
    public StepResult run(RestoreContext context) throws InterruptedException {
        if (context.attempts() > 0
                || context.status().backupBefore() != null
                || context.status().podRequest() != null
                || !context.status().stopped().isEmpty()
                || TrialWarning.isIn(context.draft())
                || injections.find(context.restore()).isPresent()) {
            return new StepResult.Done();
        }
        Responders running = members.find(context);
        if (running.pods().isEmpty()) {
            return done(context);
        }
        if (images.isEmpty()) {
            return continueWithWarning(context, TrialMessages.NO_IMAGES);
        }
        StepResult read = evaluate(context, running, states(context, onNodes(context, running.pods(), images.get())));
        if (!(read instanceof StepResult.Done)) {
            return read;
        }
        StepResult seen = evaluate(context, running, states(context, ofVolumes(context, running.pods(), images.get())));
        return seen instanceof StepResult.Done ? done(context) : seen;
    }

    /** Plans one trial for each node. */
    private static Collection<TrialPod> onNodes(RestoreContext context, List<Pod> running, LocalizeImages images) {
        Map<String, TrialPod> trials = new LinkedHashMap<>();
        for (Pod member : running) {
            trials.putIfAbsent(member.getSpec().getNodeName(), trial(context, member, images, Optional.empty()));
        }
        return trials.values();
    }

    /** Plans one trial for each member whose data is on a claim. */
    private static Collection<TrialPod> ofVolumes(RestoreContext context, List<Pod> running, LocalizeImages images) {
        return running.stream()
                .flatMap(member -> MemberVolume.of(context.target(), member).stream()
                        .map(volume -> trial(context, member, images, Optional.of(volume))))
                .toList();
    }

    public static TrialPod trial(
            RestoreContext context, Pod member, LocalizeImages images, Optional<MemberVolume> volume) {
        return new TrialPod(
                context.restore(), member, context.target().container(), pullSecrets(context), images, volume);
    }

    /**
     * Returns the template's pull secrets, not a running pod's. Those may be an old copy from the ServiceAccount, and a
     * pod that names any gets no more from it, so a secret that the user adds there would never be tried.
     */
    private static List<LocalObjectReference> pullSecrets(RestoreContext context) {
        return context.target()
                .set()
                .map(set -> set.getSpec().getTemplate().getSpec().getImagePullSecrets())
                .orElse(List.of());
    }

    private Map<TrialPod, TrialState> states(RestoreContext context, Collection<TrialPod> trials) {
        Map<String, Pod> found = pods.byName(context.restore());
        Map<TrialPod, TrialState> states = new LinkedHashMap<>();
        for (TrialPod trial : trials) {
            Optional<Pod> pod = Optional.ofNullable(found.get(trial.name()));
            states.put(
                    trial, trial.volume().isPresent() ? volumeState(context, trial, pod) : downloadState(trial, pod));
        }
        return states;
    }

    private TrialState downloadState(TrialPod trial, Optional<Pod> pod) {
        return pod.isEmpty() ? pods.create(trial) : TrialState.of(pod.get(), clock.instant(), limits);
    }

    /** A volume that cannot be measured does not fail the restore, because some drivers refuse a second mount. */
    private TrialState volumeState(RestoreContext context, TrialPod trial, Optional<Pod> pod) {
        if (trial.volume().filter(MemberVolume::exclusive).isPresent()) {
            return new TrialState.Unmeasured("only one pod at a time can use it (ReadWriteOncePod)");
        }
        if (pod.isEmpty()) {
            return pods.create(trial) instanceof TrialState.Refused(String rejection)
                    ? new TrialState.Unmeasured(rejection)
                    : new TrialState.InProgress(MEASURING);
        }
        return switch (TrialState.of(pod.get(), clock.instant(), limits)) {
            case TrialState.Passed() -> checkSpace(context, trial, pod.get());
            case TrialState.Failed(Reason _, String cause) -> new TrialState.Unmeasured(cause);
            case TrialState.InProgress(String activity)
            when isLate(pod.get()) -> new TrialState.Unmeasured("its pod did not finish in time: " + activity);
            default -> new TrialState.InProgress(MEASURING);
        };
    }

    private boolean isLate(Pod pod) {
        Instant created = Instant.parse(pod.getMetadata().getCreationTimestamp());
        return Duration.between(created, clock.instant()).compareTo(limits.failing()) >= 0;
    }

    private static TrialState checkSpace(RestoreContext context, TrialPod trial, Pod pod) {
        String result = PodStartProblem.terminated(pod, InjectedPod.LOCALIZE)
                .map(ContainerStateTerminated::getMessage)
                .orElse("");
        Optional<TrialVolumeSpace> space = TrialVolumeSpace.of(result);
        if (space.isEmpty()) {
            return new TrialState.Unmeasured("its pod did not report the free space");
        }
        if (hasWrongDirectory(context, trial, result)) {
            return new TrialState.Failed(
                    Reason.TARGET_UNKNOWN,
                    "the running etcd of " + trial.member().getMetadata().getName() + " has no data in "
                            + trial.volume().orElseThrow().directory()
                            + "; set target.settings.dataDir (--data-dir) to the directory that it uses");
        }
        long snapshot = context.snapshot().size();
        return space.get().needed(snapshot) <= space.get().free()
                ? new TrialState.Passed()
                : new TrialState.Failed(Reason.NO_SPACE, TrialMessages.noSpace(trial, space.get(), snapshot));
    }

    /** Checks a directory that was stated or read from a script. A path with an expression was not looked at. */
    private static boolean hasWrongDirectory(RestoreContext context, TrialPod trial, String result) {
        return context.target().etcd().startup().hidden().isPresent()
                && OutputLine.last(result).text(TextField.MEMBER).equals("Missing")
                && DataMount.of(
                                trial.member(),
                                trial.container(),
                                trial.volume().orElseThrow().directory())
                        .filter(found -> found.mount().getSubPathExpr() == null)
                        .isPresent();
    }

    private StepResult evaluate(RestoreContext context, Responders running, Map<TrialPod, TrialState> states)
            throws InterruptedException {
        var open = new LinkedHashMap<TrialPod, String>();
        var unmeasured = new LinkedHashMap<TrialPod, String>();
        for (Map.Entry<TrialPod, TrialState> entry : states.entrySet()) {
            TrialPod trial = entry.getKey();
            switch (entry.getValue()) {
                case TrialState.Passed() -> {}
                case TrialState.InProgress(String activity) -> open.put(trial, activity);
                case TrialState.Unmeasured(String why) -> unmeasured.put(trial, why);
                case TrialState.Failed(Reason reason, String cause) -> {
                    return failed(context, running, reason, TrialMessages.failed(trial, reason, cause));
                }
                case TrialState.Refused(String rejection) -> {
                    return TrialMessages.isByOurPolicy(rejection)
                            ? continueWithWarning(context, TrialMessages.refusedByOurPolicy(rejection))
                            : failed(
                                    context, running, Reason.WAITING_FOR_PODS, TrialMessages.refused(trial, rejection));
                }
            }
        }
        if (!open.isEmpty()) {
            return new StepResult.Wait(Reason.RUNNING, TrialMessages.inProgress(open));
        }
        return unmeasured.isEmpty()
                ? new StepResult.Done()
                : continueWithWarning(context, TrialMessages.unmeasured(unmeasured));
    }

    private StepResult failed(RestoreContext context, Responders running, Reason reason, String message)
            throws InterruptedException {
        return hasQuorum(context, running)
                ? new StepResult.Failed(reason, message)
                : continueWithWarning(context, "this etcd has no quorum to protect; " + message);
    }

    /** Retries for a while, because a leader election may be in progress. */
    private boolean hasQuorum(RestoreContext context, Responders running) throws InterruptedException {
        Responders found = running;
        for (int checks = 0; checks < QUORUM_CHECKS && !found.hasQuorum(); checks++) {
            Thread.sleep(limits.election().dividedBy(QUORUM_CHECKS));
            found = members.find(context);
        }
        return found.hasQuorum();
    }

    private StepResult done(RestoreContext context) {
        pods.remove(context.restore());
        return new StepResult.Done();
    }

    /**
     * Continues with a warning. It is written before the injection is created, so that it survives a controller crash.
     */
    private StepResult continueWithWarning(RestoreContext context, String why) {
        pods.remove(context.restore());
        context.draft().warn(TrialWarning.PREFIX + why);
        return new StepResult.Again();
    }

    /**
     * Timeouts for trial pods. An image pull or download in progress is limited only by the restore's deadline.
     *
     * @param failing how long pulling or starting may keep failing, from the pod's creation
     * @param idle how long a pod may be unscheduled, or scheduled but not started
     * @param election how long a cluster may lack a leader before it counts as having no quorum
     */
    public record TrialTimeouts(Duration failing, Duration idle, Duration election) {
        /** A kubelet tries a pull three or four times in a minute. Elections take a second or two. */
        public static final TrialTimeouts DEFAULT =
                new TrialTimeouts(Duration.ofMinutes(1), Duration.ofMinutes(2), Duration.ofSeconds(10));
    }

    /**
     * The entry in {@code status.preflight.warnings} that no trial succeeded. A restarted controller recognizes it by its
     * prefix and skips the trials.
     */
    static final class TrialWarning {
        private static final String PREFIX = "the restore went on without a successful trial: ";

        private TrialWarning() {}

        static boolean isIn(RestoreStatusDraft draft) {
            return Optional.ofNullable(draft.status().preflight()).map(PreflightReport::warnings).stream()
                    .flatMap(List::stream)
                    .anyMatch(warning -> warning.startsWith(PREFIX));
        }
    }

    /** Creates, lists and deletes trial pods. They are found by label and owner, whichever controller created them. */
    public static final class TrialPods {
        private final KubernetesClient client;
        private final PodDeleter deleter;

        public TrialPods(KubernetesClient client, PodDeleter deleter) {
            this.client = client;
            this.deleter = deleter;
        }

        List<Pod> of(EtcdRestore restore) {
            return client
                    .pods()
                    .inNamespace(restore.getMetadata().getNamespace())
                    .withLabel(TrialPod.LABEL, TrialPod.APP)
                    .list()
                    .getItems()
                    .stream()
                    .filter(pod -> RestoreOwnership.owns(restore, pod))
                    .toList();
        }

        public Map<String, Pod> byName(EtcdRestore restore) {
            return of(restore).stream()
                    .collect(Collectors.toMap(pod -> pod.getMetadata().getName(), Function.identity()));
        }

        /** Creates the pod unless another controller already has. */
        TrialState create(TrialPod trial) {
            return create(trial.build());
        }

        public TrialState create(Pod pod) {
            try {
                client.resource(pod).create();
            } catch (KubernetesClientException e) {
                if (ApiRejection.needsUserAction(e)) {
                    return new TrialState.Refused(ApiRejection.message(e));
                }
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    throw e;
                }
            }
            return new TrialState.InProgress("its pod is being created");
        }

        public void remove(EtcdRestore restore) {
            of(restore).forEach(pod -> deleter.delete(pod, GracePeriod.ONE_SECOND));
        }
    }
}
