package dev.rekindle.controller.restore.preflight;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestoreSpec;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.TargetMode;
import dev.rekindle.controller.restore.preflight.RunningEtcdProbe.KeyspaceState;
import dev.rekindle.controller.restore.target.DataVolume;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.restore.target.ObservedTarget.OwnerLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Checks whether existing data blocks the restore. Does no I/O. */
final class DataChecks {
    private DataChecks() {}

    /**
     * Runs the checks.
     *
     * @param keys what each existing pod reports, by pod name; ignored if existing data is archived
     */
    static void run(
            EtcdRestoreSpec spec, ObservedTarget target, Map<String, KeyspaceState> keys, PreflightFindings findings) {
        if (isCreated(spec) && target.exists()) {
            findings.add(
                    target.reference().text(),
                    Reason.BAD_REQUEST,
                    target.reference().text()
                            + " already exists, but mode: Created creates a new one; use mode: Existing, or another name");
        }
        checkLeftovers(target, findings);
        if (spec.existingData() == ExistingData.REFUSE) {
            checkExistingData(target, keys, findings);
        } else if (target.layout() == OwnerLayout.OTHER && target.pods().isEmpty()) {
            findings.warn("no pod of target.roles exists yet, so it is unknown which data will be archived");
        }
    }

    private static boolean isCreated(EtcdRestoreSpec spec) {
        return spec.target().etcdCluster() != null
                && spec.target().etcdCluster().mode() == TargetMode.CREATED;
    }

    /** Waits for the remains of an earlier cluster. The new one would get its volumes just before they are deleted. */
    private static void checkLeftovers(ObservedTarget target, PreflightFindings findings) {
        target.volumes().stream()
                .filter(DataVolume::terminating)
                .forEach(volume -> findings.add(
                        claim(volume),
                        Reason.WAITING_FOR_TARGET,
                        claim(volume) + " of an earlier cluster of this name is still being deleted"));
        if (!target.exists() && target.hasPods()) {
            findings.add(
                    target.reference().text(),
                    Reason.WAITING_FOR_TARGET,
                    "pods of an earlier cluster of this name still exist: "
                            + target.pods().stream()
                                    .map(pod -> pod.getMetadata().getName())
                                    .toList());
        }
    }

    private static void checkExistingData(
            ObservedTarget target, Map<String, KeyspaceState> keys, PreflightFindings findings) {
        List<DataVolume> kept = target.volumes().stream()
                .filter(volume -> volume.exists() && !volume.terminating())
                .toList();
        switch (target.presence()) {
            case NEW -> {}
            case LEFTOVER_VOLUMES ->
                kept.forEach(volume -> findings.add(
                        claim(volume),
                        Reason.VOLUME_SURVIVES,
                        claim(volume)
                                + " is left over from an earlier cluster of this name; set existingData: Archive to move its data aside",
                        "no volume",
                        "a volume"));
            case IN_PLACE -> checkRunningMembers(target, kept, keys, findings);
        }
    }

    /** Accepts a running etcd only if all members report that no key was ever written. */
    private static void checkRunningMembers(
            ObservedTarget target, List<DataVolume> kept, Map<String, KeyspaceState> keys, PreflightFindings findings) {
        if (!target.exists()) {
            return;
        }
        var reasons = new ArrayList<String>();
        keys.forEach((pod, state) -> {
            switch (state) {
                case KeyspaceState.None() -> {}
                case KeyspaceState.Written(long revision) ->
                    reasons.add(pod + " is at revision " + revision + ", so keys were written to it");
                case KeyspaceState.Unchecked(String why) -> reasons.add(pod + " could not be checked for data: " + why);
            }
        });
        List<String> unchecked = kept.stream()
                .filter(volume -> !keys.containsKey(volume.pod()))
                .map(DataChecks::claim)
                .toList();
        if (!unchecked.isEmpty()) {
            reasons.add(String.join(", ", unchecked)
                    + " cannot be checked without a running pod; start it, or set"
                    + " existingData: Archive to move the data aside");
        }
        if (reasons.isEmpty()) {
            findings.warn("the target etcd is running and no key was ever written to it; its pods will be replaced,"
                    + " but if a key is written first, the restore stops without changing the data");
            return;
        }
        findings.add(
                target.reference().text(),
                Reason.TARGET_NOT_EMPTY,
                target.reference().text()
                        + " may hold data; set existingData: Archive to move it aside: "
                        + String.join("; ", reasons),
                "neither pods nor volumes, or a running etcd to which no key was ever written",
                keys.size() + " pods and " + kept.size() + " volumes");
    }

    private static String claim(DataVolume volume) {
        return "PersistentVolumeClaim/" + volume.claim().orElse(volume.pod());
    }
}
