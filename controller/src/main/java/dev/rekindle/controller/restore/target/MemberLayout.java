package dev.rekindle.controller.restore.target;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The layout of etcd-operator in which an EtcdMember owns each pod and its claim. No restore goes into it. */
final class MemberLayout {
    private static final String KIND = "EtcdMember";

    private MemberLayout() {}

    /** Refuses a target of which one of these pods or claims belongs to an EtcdMember. */
    static void refuseOwned(TargetReference target, Stream<? extends HasMetadata> objects) throws ProblemException {
        if (objects.flatMap(object -> TargetReads.controller(object).stream())
                .anyMatch(owner -> isMemberOf(target, owner))) {
            throw refusal(target);
        }
    }

    /** Refuses a cluster that has no pods yet, if the operator knows the kind. It would start empty. */
    static void refuseIfServed(TargetReference target, TargetReads reads) throws ProblemException {
        if (reads.operatorKnows(KIND)) {
            throw refusal(target);
        }
    }

    private static boolean isMemberOf(TargetReference target, OwnerReference owner) {
        return owner.getKind().equals(KIND)
                && owner.getApiVersion().startsWith("operator.etcd.io/")
                && owner.getName().matches(Pattern.quote(target.name()) + "(-[0-9]+)?");
    }

    private static ProblemException refusal(TargetReference target) {
        return new ProblemException(
                Reason.TARGET_UNKNOWN,
                "this etcd-operator runs " + target.text()
                        + " by EtcdMembers, and may delete the volume of a member that is being restored;"
                        + " restore into a new cluster: create an empty etcd as a plain StatefulSet, name it in target.statefulSet,"
                        + " and set foreignCluster: Allow (docs/how-to/distributions.md)");
    }
}
