package dev.rekindle.controller.restore.preflight;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.Role;
import dev.rekindle.controller.restore.target.DataVolume.DataMount;
import dev.rekindle.controller.restore.target.ExpectedPod;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.restore.target.ObservedTarget.OwnerLayout;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContext;
import java.util.List;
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
        if (checks.hasPodSpec()) {
            checks.checkContainer();
        } else {
            findings.warn("no pod of " + target.reference().text()
                    + " exists yet, so its container, user and volumes cannot be checked");
        }
    }

    private boolean hasPodSpec() {
        return target.layout() == OwnerLayout.PLAIN_STATEFUL_SET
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
        target.etcd()
                .unreadable()
                .ifPresent(why -> findings.add(
                        where, Reason.TARGET_UNKNOWN, "container " + target.container() + " is not supported: " + why));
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
            findings.warn(
                    "cannot determine etcd's data directory from the pod spec; restore-localize determines it inside the pod");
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
        if (members < 2) {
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
}
