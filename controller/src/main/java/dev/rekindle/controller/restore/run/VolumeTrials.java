package dev.rekindle.controller.restore.run;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.kube.PodTrouble;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Looks whether the volume of each running member has room for the snapshot, beside the data that is there and what earlier restores have moved aside. A volume that
 * cannot be looked at ends no restore: some drivers mount none for a second pod.
 */
final class VolumeTrials {
    private static final String LOOKS = "it measures the free space on the volume";

    private final TrialPods pods;
    private final TrialLimits limits;
    private final Clock clock;

    VolumeTrials(TrialPods pods, TrialLimits limits, Clock clock) {
        this.pods = pods;
        this.limits = limits;
        this.clock = clock;
    }

    /** Creates the pods, or looks how far they are. Their image is on the node already. */
    Map<TrialPod, TrialState> states(Run run, Collection<TrialPod> trials) {
        Map<String, Pod> found = pods.byName(run.restore());
        Map<TrialPod, TrialState> states = new LinkedHashMap<>();
        for (TrialPod trial : trials) {
            states.put(trial, state(run, trial, Optional.ofNullable(found.get(trial.name()))));
        }
        return states;
    }

    private TrialState state(Run run, TrialPod trial, Optional<Pod> pod) {
        if (trial.volume().filter(MemberVolume::exclusive).isPresent()) {
            return new TrialState.Unseen("only one pod at a time can use it (ReadWriteOncePod)");
        }
        if (pod.isEmpty()) {
            return pods.create(trial) instanceof TrialState.Refused(String said)
                    ? new TrialState.Unseen(said)
                    : new TrialState.Underway(LOOKS);
        }
        return switch (TrialState.of(pod.get(), clock.instant(), limits)) {
            case TrialState.Passed() -> judge(run, trial, pod.get());
            case TrialState.Failed(Reason _, String cause) -> new TrialState.Unseen(cause);
            case TrialState.Underway(String words)
            when isLate(pod.get()) -> new TrialState.Unseen("its pod did not finish in time: " + words);
            default -> new TrialState.Underway(LOOKS);
        };
    }

    private boolean isLate(Pod pod) {
        Instant created = Instant.parse(pod.getMetadata().getCreationTimestamp());
        return Duration.between(created, clock.instant()).compareTo(limits.failing()) >= 0;
    }

    private static TrialState judge(Run run, TrialPod trial, Pod pod) {
        Optional<VolumeRoom> room = PodTrouble.terminated(pod, InjectedPod.LOCALIZE)
                .map(ContainerStateTerminated::getMessage)
                .flatMap(VolumeRoom::of);
        if (room.isEmpty()) {
            return new TrialState.Unseen("its pod did not report the free space");
        }
        long snapshot = run.snapshot().size();
        return room.get().needed(snapshot) <= room.get().free()
                ? new TrialState.Passed()
                : new TrialState.Failed(Reason.NO_SPACE, TrialText.noRoom(trial, room.get(), snapshot));
    }
}
