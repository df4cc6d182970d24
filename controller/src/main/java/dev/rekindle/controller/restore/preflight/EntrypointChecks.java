package dev.rekindle.controller.restore.preflight;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.etcd.ImageProfile;
import dev.rekindle.controller.restore.target.DataVolume.DataMount;
import dev.rekindle.controller.restore.target.EtcdStartup;
import dev.rekindle.controller.restore.target.ObservedTarget;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** Checks what the scripts and hooks around etcd would do to a restore. Does no I/O. */
record EntrypointChecks(ObservedTarget target, PreflightFindings findings) {
    private static final Pattern MEMBER_REMOVAL = Pattern.compile("member\\s+remove");

    /**
     * Runs the checks.
     *
     * @param canRemoveMembers tells whether etcd holds data and has the quorum that a removal needs; asked only if a hook would try one
     */
    void run(BooleanSupplier canRemoveMembers) {
        if (target.roles().size() > 1) {
            checkOwnRecovery();
            checkHooks(canRemoveMembers);
        }
    }

    private void checkOwnRecovery() {
        EtcdStartup startup = target.etcd().startup();
        startup.profile()
                .ownRecovery()
                .filter(_ -> startup.recoversItself())
                .ifPresent(hazard -> reject(hazard.sign()
                        + " is on, so the image replaces the restored data with its own last snapshot when all members start together; set the chart's value "
                        + hazard.chartValue()));
    }

    /**
     * A profile's hook needs a state file, which the restore moves aside, so only the pods that run now matter. Any other hook also
     * runs when a restored pod is recreated.
     */
    private void checkHooks(BooleanSupplier canRemoveMembers) {
        String effect =
                "the preStop hook of the etcd pods removes each member from its cluster when the pod is deleted, so ";
        Optional<ImageProfile.Hazard> known = target.etcd().startup().profile().removalHook();
        List<Pod> running = target.pods().isEmpty() ? List.of(target.expectedPod()) : target.pods();
        if (MEMBER_REMOVAL.matcher(hook(target.expectedPod())).find()
                || (running.stream()
                                .anyMatch(
                                        pod -> MEMBER_REMOVAL.matcher(hook(pod)).find())
                        && canRemoveMembers.getAsBoolean())) {
            reject(
                    effect
                            + "a restore would take the cluster apart; remove lifecycle.preStop, and wait until the pods are recreated");
        } else if (known.isPresent()
                && running.stream()
                        .anyMatch(pod -> hook(pod).contains(known.get().sign()))
                && canRemoveMembers.getAsBoolean()) {
            reject(effect + "the old data could not be put back; set the chart's value "
                    + known.get().chartValue() + ", and wait until the pods are recreated");
        }
    }

    private String hook(Pod pod) {
        return DataMount.container(pod, target.container())
                .flatMap(etcd -> Optional.ofNullable(etcd.getLifecycle()))
                .flatMap(lifecycle -> Optional.ofNullable(lifecycle.getPreStop()))
                .flatMap(handler -> Optional.ofNullable(handler.getExec()))
                .map(action -> String.join(" ", action.getCommand()))
                .orElse("");
    }

    private void reject(String message) {
        findings.add(target.reference().text(), Reason.TARGET_UNKNOWN, message);
    }
}
