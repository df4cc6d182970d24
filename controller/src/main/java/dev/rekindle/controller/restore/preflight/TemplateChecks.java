package dev.rekindle.controller.restore.preflight;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.Role;
import dev.rekindle.controller.kube.PodOwners;
import dev.rekindle.controller.restore.injection.TemplateInjection.TemplateDryRun;
import dev.rekindle.controller.restore.target.ExpectedPod.QuorumProbe;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.restore.target.ObservedTarget.OwnerLayout;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateStatefulSetStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Checks that the init container can be added through a StatefulSet's pod template. This is the fallback when the API
 * server cannot mutate pods.
 */
final class TemplateChecks {
    private static final String LOCALIZE = "restore-localize";

    private final TemplateDryRun trial;

    TemplateChecks(TemplateDryRun trial) {
        this.trial = trial;
    }

    /**
     * Runs the checks.
     *
     * @param whyNoMutation a clause that says why the API server cannot mutate pods
     */
    void run(EtcdRestore restore, ObservedTarget target, String whyNoMutation, PreflightFindings findings) {
        String where = target.reference().text();
        if (target.layout() != OwnerLayout.PLAIN_STATEFUL_SET
                || target.set()
                        .filter(set -> PodOwners.controller(set).isEmpty())
                        .isEmpty()) {
            findings.add(
                    where,
                    Reason.POLICY_MISSING,
                    whyNoMutation
                            + ", so only a StatefulSet without an owner can be restored; restore into one"
                            + " that runs the same etcd version, or install Rekindle on Kubernetes 1.36 or newer with mutating policies enabled");
            return;
        }
        StatefulSet set = target.set().orElseThrow();
        if (!trial.hasImages()) {
            findings.add(
                    where,
                    Reason.TEMPLATE_UNFIT,
                    whyNoMutation
                            + ", and no init container image is configured for the pod template; set REKINDLE_LOCALIZE_IMAGE and"
                            + " REKINDLE_LOCALIZE_ROOT_IMAGE on the controller as in config/manager");
        }
        partition(where, set, findings);
        probes(where, target, findings);
        checkRoles(where, target, findings);
        boolean nameInUse = initContainers(set).stream().anyMatch(one -> LOCALIZE.equals(one.getName()));
        if (nameInUse) {
            findings.add(
                    where,
                    Reason.TEMPLATE_UNFIT,
                    "the pod template already has an init container " + LOCALIZE
                            + "; if an earlier restore left it behind, remove it and the volume rekindle-ticket");
        } else if (findings.isEmpty()) {
            trial.findRejection(restore, target)
                    .ifPresent(why -> findings.add(
                            where,
                            Reason.TEMPLATE_UNFIT,
                            "the API server rejects " + LOCALIZE + " in the pod template: " + why));
        }
        findings.warn(whyNoMutation + ": " + LOCALIZE + " is added to the template of " + where
                + " while the restore runs, and the pods are recreated once more when it is removed; pause GitOps or Helm for this"
                + " StatefulSet during the restore");
    }

    private static void partition(String where, StatefulSet set, PreflightFindings findings) {
        int partition = Optional.ofNullable(set.getSpec().getUpdateStrategy())
                .map(StatefulSetUpdateStrategy::getRollingUpdate)
                .map(RollingUpdateStatefulSetStrategy::getPartition)
                .orElse(0);
        if (partition > 0) {
            findings.add(
                    where,
                    Reason.TEMPLATE_UNFIT,
                    "pods below the partition keep the old template and would start without " + LOCALIZE
                            + "; set updateStrategy.rollingUpdate.partition: 0",
                    "partition: 0",
                    "partition: " + partition);
        }
    }

    /** Rejects probes that need a quorum. Server-side apply cannot remove a field that another manager owns. */
    private static void probes(String where, ObservedTarget target, PreflightFindings findings) {
        List<QuorumProbe> probes = target.deadlockingProbes(target.roles().size());
        if (!probes.isEmpty()) {
            findings.add(
                    where,
                    Reason.TEMPLATE_UNFIT,
                    "the pods start one at a time, the first is never ready without the others, and a restore by template cannot remove"
                            + " that probe; set podManagementPolicy: Parallel, or use a probe that needs no quorum, such as"
                            + " /health?serializable=true or /livez",
                    "a probe that needs no quorum",
                    probes.stream().map(QuorumProbe::text).collect(Collectors.joining(", ")));
        }
    }

    private static void checkRoles(String where, ObservedTarget target, PreflightFindings findings) {
        if (target.roles().stream().anyMatch(role -> role.role() != Role.MEMBER)) {
            findings.add(
                    where,
                    Reason.TEMPLATE_UNFIT,
                    "all pods of a template get the same role; remove target.roles, or give each pod the role Member");
        }
    }

    private static List<Container> initContainers(StatefulSet set) {
        return Optional.ofNullable(set.getSpec().getTemplate().getSpec().getInitContainers())
                .orElse(List.of());
    }
}
