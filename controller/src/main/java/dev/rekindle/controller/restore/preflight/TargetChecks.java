package dev.rekindle.controller.restore.preflight;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestoreSpec;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.Role;
import dev.rekindle.api.restore.TargetMode;
import dev.rekindle.controller.restore.preflight.RunningEtcdProbe.KeyspaceState;
import dev.rekindle.controller.restore.target.DataVolume;
import dev.rekindle.controller.restore.target.DataVolume.DataMount;
import dev.rekindle.controller.restore.target.ExpectedPod;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.restore.target.ObservedTarget.OwnerLayout;
import dev.rekindle.controller.status.StatusText;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks that the target's pod spec allows a restore. Does no I/O. */
final class TargetChecks {
    private final ObservedTarget target;
    private final boolean usersAreAssigned;
    private final PreflightFindings findings;

    private TargetChecks(ObservedTarget target, boolean usersAreAssigned, PreflightFindings findings) {
        this.findings = findings;
        this.usersAreAssigned = usersAreAssigned;
        this.target = target;
    }

    /** Checks the target's pod template, or an existing pod. */
    static void run(ObservedTarget target, boolean usersAreAssigned, PreflightFindings findings) {
        var checks = new TargetChecks(target, usersAreAssigned, findings);
        target.hazards().forEach(hazard -> findings.add(target.reference().text(), Reason.TARGET_UNKNOWN, hazard));
        if (checks.hasPodSpec()) {
            checks.checkContainer();
        } else {
            findings.warn("no pod of " + target.reference().text()
                    + " exists yet, so its container, user and volumes cannot be checked");
        }
    }

    private boolean hasPodSpec() {
        return target.layout() == OwnerLayout.PLAIN_STATEFUL_SET
                || target.layout() == OwnerLayout.DEPLOYMENT
                || (target.image().isPresent() && !isPlaceholder());
    }

    private boolean isPlaceholder() {
        return DataMount.container(target.expectedPod(), target.container())
                .filter(ExpectedPod::isPlaceholder)
                .isPresent();
    }

    private void checkContainer() {
        Pod pod = target.expectedPod();
        String where = target.reference().text();
        Optional<Container> etcd = DataMount.container(pod, target.container());
        if (etcd.isEmpty()) {
            String names = pod.getSpec().getContainers().stream()
                    .map(Container::getName)
                    .collect(Collectors.joining(", "));
            findings.add(
                    where,
                    Reason.TARGET_UNKNOWN,
                    "the pods have no container " + target.container() + "; name the container that runs etcd",
                    "container " + target.container(),
                    names);
            return;
        }
        checkUser(where, pod, etcd.get());
        checkDataDirectory(where, pod);
        checkInitialCluster(where);
    }

    /** Checks file ownership. Without runAsUser, the init container's user may differ from etcd's (decision 0008). */
    private void checkUser(String where, Pod pod, Container etcd) {
        Optional<SecurityContext> own = Optional.ofNullable(etcd.getSecurityContext());
        Optional<PodSecurityContext> common = Optional.ofNullable(pod.getSpec().getSecurityContext());
        boolean named = own.map(SecurityContext::getRunAsUser).isPresent()
                || common.map(PodSecurityContext::getRunAsUser).isPresent();
        boolean nonRoot = own.map(SecurityContext::getRunAsNonRoot)
                .or(() -> common.map(PodSecurityContext::getRunAsNonRoot))
                .orElse(false);
        if (named || usersAreAssigned || !nonRoot) {
            return;
        }
        if (common.map(PodSecurityContext::getFsGroup).isPresent()) {
            findings.warn(
                    "the pods set runAsNonRoot without runAsUser: etcd will access the restored data through fsGroup");
            return;
        }
        findings.add(
                where,
                Reason.NO_USER,
                "the pods set runAsNonRoot without runAsUser, so etcd may be unable to access the restored data; set runAsUser to the user of the image, or set fsGroup",
                "runAsUser or fsGroup",
                "runAsNonRoot alone");
    }

    private void checkDataDirectory(String where, Pod pod) {
        Optional<String> directory = target.etcd().dataDir();
        if (directory.isEmpty()) {
            if (target.etcd().hasUnreadVariables()
                    && target.etcd().startup().hidden().isEmpty()) {
                findings.warn(
                        "cannot determine etcd's data directory from the pod spec; restore-localize determines it inside the pod");
            } else {
                findings.add(
                        where,
                        Reason.TARGET_UNKNOWN,
                        "the pod spec does not show etcd's data directory; give it as an absolute path in target.settings.dataDir (--data-dir)");
            }
            return;
        }
        Optional<DataMount> mount = DataMount.of(pod, target.container(), directory.get());
        if (mount.isEmpty()) {
            findings.add(
                    where,
                    Reason.TARGET_UNKNOWN,
                    "etcd's data directory is not on a volume, so etcd would not see the restored data; mount a volume there",
                    "a volume mounted at or above " + directory.get(),
                    "none");
        } else if (mount.get().readOnly()) {
            findings.add(
                    where,
                    Reason.READ_ONLY_VOLUME,
                    "the volume " + mount.get().mount().getName() + " with etcd's data directory " + directory.get()
                            + " is mounted read-only; mount it writable");
        } else if (mount.get().claim().isEmpty()) {
            findings.warn("etcd's data is on the volume " + mount.get().mount().getName()
                    + ", which is not a PersistentVolumeClaim: the restored data is lost when the pod is deleted");
        }
    }

    /** Checks that the members list each other. Otherwise they would form separate clusters. */
    private void checkInitialCluster(String where) {
        long members = target.roles().stream()
                .filter(role -> role.role() == Role.MEMBER)
                .count();
        if (members < 2 || target.etcd().startup().hidden().isPresent()) {
            return;
        }
        List<String> initial = target.etcd().initialMembers();
        if (initial.isEmpty()) {
            findings.warn(
                    "cannot determine the initial cluster from the pod spec; it must list all " + members + " members");
        } else if (members <= initial.size() / 2 || members > initial.size()) {
            findings.add(
                    where,
                    Reason.TARGET_UNKNOWN,
                    "the number of pods does not match the initial cluster, so they would have no quorum; correct replicas or --initial-cluster",
                    initial.size() + " members: " + String.join(", ", initial),
                    members + " pods");
        }
    }

    /** Checks whether existing data blocks the restore. Does no I/O. */
    static final class DataChecks {
        private DataChecks() {}

        /**
         * Runs the checks.
         *
         * @param keys what each existing pod reports, by pod name; ignored if existing data is archived
         */
        static void run(
                EtcdRestoreSpec spec,
                ObservedTarget target,
                Map<String, KeyspaceState> keys,
                PreflightFindings findings) {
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
                ObservedTarget target,
                List<DataVolume> kept,
                Map<String, KeyspaceState> keys,
                PreflightFindings findings) {
            if (!target.exists()) {
                return;
            }
            var reasons = new ArrayList<String>();
            keys.forEach((pod, state) -> {
                switch (state) {
                    case KeyspaceState.None() -> {}
                    case KeyspaceState.Written(long revision) ->
                        reasons.add(pod + " is at revision " + revision + ", so keys were written");
                    case KeyspaceState.Unchecked(String why) ->
                        reasons.add(pod + " could not be checked for data: " + why);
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
                            + StatusText.grouped(reasons),
                    "neither pods nor volumes, or a running etcd to which no key was ever written",
                    keys.size() + " pods and " + kept.size() + " volumes");
        }

        private static String claim(DataVolume volume) {
            return "PersistentVolumeClaim/" + volume.claim().orElse(volume.pod());
        }
    }
}
