package dev.rekindle.controller.restore.steps;

import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.target.ObservedTarget.OwnerLayout;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.stream.Collectors;

/** Instructions for bringing the old data back by hand, as one-line messages with commands to paste. */
public final class RollbackInstructions {
    private RollbackInstructions() {}

    /**
     * Returns a command that creates the missing pods from an existing one, each with its own name and claim. The
     * copied init container reverts the volume even after the injections are deleted. The command has no backslash or
     * single quote, which YAML output would escape.
     */
    public static String command(RestoreContext context, String existing, List<String> missing) {
        // Drop the ordinal label of a StatefulSet's pod instead of copying a wrong one.
        String index = context.target().set().isPresent() ? "/pod-index:/d;" : "";
        return "for pod in " + String.join(" ", missing) + "; do kubectl -n "
                + context.target().reference().namespace() + " get pod " + existing
                + " -o yaml | sed \"/^  resourceVersion:/d;/^  nodeName:/d;" + index
                + "s/--role=.*/--role=Rollback/;s/ " + existing + "$/ $pod/;s/-" + existing
                + "$/-$pod/\" | kubectl create -f -; done";
    }

    /** Describes where the old data of these pods is stored, as far as they reported it. */
    public static String locations(RestoreContext context, List<String> pods) {
        return pods.stream().map(pod -> pod + " " + location(context, pod)).collect(Collectors.joining(", "));
    }

    public static String location(RestoreContext context, String pod) {
        String directory = context.member(pod)
                .map(RestoredMember::archive)
                .map(archive -> "in " + archive)
                .orElse("in its original place");
        return context.target().volumes().stream()
                .filter(volume -> volume.pod().equals(pod))
                .flatMap(volume -> volume.claim().stream())
                .findFirst()
                .map(claim -> directory + " on claim " + claim)
                .orElse(directory);
    }

    /** Explains how to put archived data back. Empty if no pod reported an archive. */
    public static String archives(RestoreContext context, List<String> pods) {
        List<String> archived = pods.stream()
                .filter(pod -> context.member(pod).map(RestoredMember::archive).isPresent())
                .toList();
        return archived.isEmpty()
                ? ""
                : "; the old data is kept (" + locations(context, archived) + "): "
                        + moveBack(context.target().layout());
    }

    /**
     * Explains a rollback without {@code restore-localize}. An EtcdCluster must not be scaled down, because it would
     * lose members.
     */
    public static String moveBack(OwnerLayout layout) {
        return "to roll back, "
                + switch (layout) {
                    case OPERATOR_STATEFUL_SET, OPERATOR_BARE_PODS, OPERATOR_MEMBERS, COZYSTACK ->
                        "stop etcd-operator, delete the pods of this etcd";
                    case PLAIN_STATEFUL_SET, DEPLOYMENT, OTHER -> "scale the owner of the pods to 0";
                }
                + ", move each archive's member directory back to where it was, and start etcd again";
    }

    /** Describes what happens next to an etcd whose data the restore did not change. */
    public static String unchanged(RestoreContext context) {
        List<String> pods = context.roles().stream().map(PodRole::pod).toList();
        List<String> alive = pods.stream()
                .filter(name -> context.pod(name)
                        .filter(pod -> isUntouched(context, pod))
                        .isPresent())
                .toList();
        if (alive.size() == pods.size()) {
            return "its pods were left alone";
        }
        if (context.needsPodCreator()) {
            return "its operator creates no pod again; create another EtcdRestore, or restore into a new cluster";
        }
        String first = alive.isEmpty() ? pods.getFirst() : alive.getFirst();
        List<String> missing = pods.stream()
                .filter(pod -> !alive.contains(pod) && !pod.equals(first))
                .toList();
        return context.target().layout() != OwnerLayout.OPERATOR_BARE_PODS
                        || missing.isEmpty()
                        || alive.size() > context.size() / 2
                ? "its pods are recreated, and its old data comes back into service"
                : "its operator creates no pod except " + first
                        + " until there is a quorum. Create another EtcdRestore, or bring the"
                        + " old data back: when pod " + first + " exists, run: " + command(context, first, missing);
    }

    private static boolean isUntouched(RestoreContext context, Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() == null && !InjectedPod.hasToken(pod, context.token());
    }
}
