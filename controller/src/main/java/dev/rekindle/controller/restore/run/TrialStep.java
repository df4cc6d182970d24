package dev.rekindle.controller.restore.run;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.controller.kube.PodTrouble;
import dev.rekindle.controller.restore.run.LocalizeContainer.LocalizeImages;
import dev.rekindle.controller.restore.run.PodRemoval.Haste;
import dev.rekindle.controller.restore.run.RestoreStep.StepResult;
import dev.rekindle.controller.restore.run.RunningMembers.Found;
import dev.rekindle.controller.restore.run.TrialPod.MemberVolume;
import dev.rekindle.controller.restore.run.TrialPod.VolumeRoom;
import dev.rekindle.controller.status.Refusal;
import dev.rekindle.controller.status.Sentences;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs trial pods before any old pod is deleted. They read the snapshot on each node with a running member, then check
 * that each member's volume has space for it. If no member runs, there is nothing to protect.
 *
 * <p>This precedes the injection, because a member's pod that happened to be recreated would otherwise be restored.
 */
public final class TrialStep implements RestoreStep {
    private static final int LOOKS = 5;
    private static final String MEASURING = "it measures the free space on the volume";

    private final RunningMembers members;
    private final TrialPods pods;
    private final InjectionOrder orders;
    private final Optional<LocalizeImages> images;
    private final TrialLimits limits;
    private final Clock clock;

    TrialStep(
            MemberEtcd etcd,
            TrialPods pods,
            InjectionOrder orders,
            Optional<LocalizeImages> images,
            TrialLimits limits,
            Clock clock) {
        this.members = new RunningMembers(etcd);
        this.pods = pods;
        this.orders = orders;
        this.images = images;
        this.limits = limits;
        this.clock = clock;
    }

    @Override
    public StepResult run(Run context) throws InterruptedException {
        if (context.attempts() > 0
                || TrialWarning.isIn(context.draft())
                || orders.find(context.restore()).isPresent()) {
            return new StepResult.Done();
        }
        Found running = members.look(context);
        if (running.pods().isEmpty()) {
            return done(context);
        }
        if (images.isEmpty()) {
            return goOn(context, TrialText.NO_IMAGES);
        }
        StepResult read = judge(context, running, states(context, onNodes(context, running.pods(), images.get())));
        if (!(read instanceof StepResult.Done)) {
            return read;
        }
        StepResult seen = judge(context, running, states(context, ofVolumes(context, running.pods(), images.get())));
        return seen instanceof StepResult.Done ? done(context) : seen;
    }

    /** Plans one trial for each node. */
    private static Collection<TrialPod> onNodes(Run context, List<Pod> running, LocalizeImages images) {
        Map<String, TrialPod> trials = new LinkedHashMap<>();
        for (Pod member : running) {
            trials.putIfAbsent(member.getSpec().getNodeName(), trial(context, member, images, Optional.empty()));
        }
        return trials.values();
    }

    /** Plans one trial for each member whose data is on a claim. */
    private static Collection<TrialPod> ofVolumes(Run context, List<Pod> running, LocalizeImages images) {
        return running.stream()
                .flatMap(member -> MemberVolume.of(context.target(), member).stream()
                        .map(volume -> trial(context, member, images, Optional.of(volume))))
                .toList();
    }

    private static TrialPod trial(Run context, Pod member, LocalizeImages images, Optional<MemberVolume> volume) {
        return new TrialPod(
                context.restore(), member, context.target().container(), pullSecrets(context), images, volume);
    }

    /**
     * Returns the template's pull secrets, not a running pod's. Those may be an old copy from the ServiceAccount, and a
     * pod that names any gets no more from it, so a secret that the user adds there would never be tried.
     */
    private static List<LocalObjectReference> pullSecrets(Run context) {
        return context.target()
                .set()
                .map(set -> set.getSpec().getTemplate().getSpec().getImagePullSecrets())
                .orElse(List.of());
    }

    private Map<TrialPod, TrialState> states(Run context, Collection<TrialPod> trials) {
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
    private TrialState volumeState(Run context, TrialPod trial, Optional<Pod> pod) {
        if (trial.volume().filter(MemberVolume::exclusive).isPresent()) {
            return new TrialState.Unseen("only one pod at a time can use it (ReadWriteOncePod)");
        }
        if (pod.isEmpty()) {
            return pods.create(trial) instanceof TrialState.Refused(String said)
                    ? new TrialState.Unseen(said)
                    : new TrialState.Underway(MEASURING);
        }
        return switch (TrialState.of(pod.get(), clock.instant(), limits)) {
            case TrialState.Passed() -> checkSpace(context, trial, pod.get());
            case TrialState.Failed(Reason _, String cause) -> new TrialState.Unseen(cause);
            case TrialState.Underway(String words)
            when isLate(pod.get()) -> new TrialState.Unseen("its pod did not finish in time: " + words);
            default -> new TrialState.Underway(MEASURING);
        };
    }

    private boolean isLate(Pod pod) {
        Instant created = Instant.parse(pod.getMetadata().getCreationTimestamp());
        return Duration.between(created, clock.instant()).compareTo(limits.failing()) >= 0;
    }

    private static TrialState checkSpace(Run context, TrialPod trial, Pod pod) {
        Optional<VolumeRoom> room = PodTrouble.terminated(pod, InjectedPod.LOCALIZE)
                .map(ContainerStateTerminated::getMessage)
                .flatMap(VolumeRoom::of);
        if (room.isEmpty()) {
            return new TrialState.Unseen("its pod did not report the free space");
        }
        long snapshot = context.snapshot().size();
        return room.get().needed(snapshot) <= room.get().free()
                ? new TrialState.Passed()
                : new TrialState.Failed(Reason.NO_SPACE, TrialText.noRoom(trial, room.get(), snapshot));
    }

    private StepResult judge(Run context, Found running, Map<TrialPod, TrialState> states) throws InterruptedException {
        var open = new ArrayList<String>();
        var unseen = new ArrayList<String>();
        for (Map.Entry<TrialPod, TrialState> entry : states.entrySet()) {
            TrialPod trial = entry.getKey();
            switch (entry.getValue()) {
                case TrialState.Passed() -> {}
                case TrialState.Underway(String words) -> open.add("on node " + trial.node() + " " + words);
                case TrialState.Unseen(String why) -> unseen.add(TrialText.unseen(trial, why));
                case TrialState.Failed(Reason reason, String cause) -> {
                    return failed(context, running, reason, TrialText.failed(trial, reason, cause));
                }
                case TrialState.Refused(String said) -> {
                    return TrialText.isByOurPolicy(said)
                            ? goOn(context, TrialText.refusedByOurPolicy(said))
                            : failed(context, running, Reason.WAITING_FOR_PODS, TrialText.refused(trial, said));
                }
            }
        }
        if (!open.isEmpty()) {
            return new StepResult.Wait(
                    Reason.RUNNING,
                    "nothing was touched yet; " + InjectedPod.LOCALIZE + " is being tried on the members' nodes: "
                            + String.join("; ", open));
        }
        return unseen.isEmpty() ? new StepResult.Done() : goOn(context, String.join("; ", unseen));
    }

    private StepResult failed(Run context, Found running, Reason reason, String message) throws InterruptedException {
        return hasQuorum(context, running)
                ? new StepResult.Failed(reason, message)
                : goOn(context, "this etcd has no quorum to protect; " + message);
    }

    /** Retries for a while, because a leader election may be in progress. */
    private boolean hasQuorum(Run context, Found running) throws InterruptedException {
        Found found = running;
        for (int looks = 0; looks < LOOKS && !found.hasQuorum(); looks++) {
            Thread.sleep(limits.election().dividedBy(LOOKS));
            found = members.look(context);
        }
        return found.hasQuorum();
    }

    private StepResult done(Run context) {
        pods.remove(context.restore());
        return new StepResult.Done();
    }

    /**
     * Continues with a warning. It is written before the injection is created, so that it survives a controller crash.
     */
    private StepResult goOn(Run context, String why) {
        pods.remove(context.restore());
        TrialWarning.add(context.draft(), why);
        return new StepResult.Again();
    }

    /**
     * Timeouts for trial pods. An image pull or download in progress is limited only by the restore's deadline.
     *
     * @param failing how long pulling or starting may keep failing, from the pod's creation
     * @param idle how long a pod may be unscheduled, or scheduled but not started
     * @param election how long a cluster may lack a leader before it counts as having no quorum
     */
    public record TrialLimits(Duration failing, Duration idle, Duration election) {
        /** A kubelet tries a pull three or four times in a minute. Elections take a second or two. */
        public static final TrialLimits USUAL =
                new TrialLimits(Duration.ofMinutes(1), Duration.ofMinutes(2), Duration.ofSeconds(10));
    }

    /**
     * The entry in {@code status.preflight.warnings} that no trial succeeded. A restarted controller recognizes it by its
     * prefix and skips the trials.
     */
    static final class TrialWarning {
        private static final String BEGINNING = "the restore went on without a successful trial: ";

        /** The CRD's limits on the number and length of warnings. */
        private static final int MOST = 64;

        private static final int LONGEST = 1024;

        private TrialWarning() {}

        static boolean isIn(StatusDraft draft) {
            return Optional.ofNullable(draft.status().preflight()).map(PreflightReport::warnings).stream()
                    .flatMap(List::stream)
                    .anyMatch(warning -> warning.startsWith(BEGINNING));
        }

        static void add(StatusDraft draft, String why) {
            PreflightReport report = Objects.requireNonNull(draft.status().preflight());
            List<String> warnings = Stream.concat(
                            Stream.of(Sentences.fitted(BEGINNING + why, LONGEST)), report.warnings().stream())
                    .limit(MOST)
                    .toList();
            draft.status()
                    .preflight(PreflightReportBuilder.builder(report)
                            .warnings(warnings)
                            .build());
        }
    }

    /** Creates, lists and deletes trial pods. They are found by label and owner, whichever controller created them. */
    static final class TrialPods {
        private final KubernetesClient client;
        private final PodRemoval removal;

        TrialPods(KubernetesClient client, PodRemoval removal) {
            this.client = client;
            this.removal = removal;
        }

        List<Pod> of(EtcdRestore restore) {
            return client
                    .pods()
                    .inNamespace(restore.getMetadata().getNamespace())
                    .withLabel(TrialPod.LABEL, TrialPod.APP)
                    .list()
                    .getItems()
                    .stream()
                    .filter(pod -> Owned.isOf(restore, pod))
                    .toList();
        }

        Map<String, Pod> byName(EtcdRestore restore) {
            return of(restore).stream()
                    .collect(Collectors.toMap(pod -> pod.getMetadata().getName(), Function.identity()));
        }

        /** Creates the pod unless another controller already has. */
        TrialState create(TrialPod trial) {
            try {
                client.resource(trial.object()).create();
            } catch (KubernetesClientException e) {
                if (Refusal.isForAPerson(e)) {
                    return new TrialState.Refused(Refusal.said(e));
                }
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    throw e;
                }
            }
            return new TrialState.Underway("its pod is being created");
        }

        void remove(EtcdRestore restore) {
            of(restore).forEach(pod -> removal.remove(pod, Haste.AT_ONCE));
        }
    }
}
