package dev.rekindle.controller.restore.target;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Rejects the etcd-operator layout in which an EtcdMember owns each pod and claim. Restores do not support it. */
final class MemberLayout {
    private static final String KIND = "EtcdMember";

    private MemberLayout() {}

    /** Fails if one of the pods or claims belongs to an EtcdMember of the target. */
    static void refuseOwned(TargetReference target, Stream<? extends HasMetadata> objects) throws ProblemException {
        if (objects.flatMap(object -> TargetReads.controller(object).stream())
                .anyMatch(owner -> isMemberOf(target, owner))) {
            throw refusal(target);
        }
    }

    /** Fails for a cluster without pods if the EtcdMember CRD is installed. The cluster would start empty. */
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
                "this etcd-operator manages " + target.text()
                        + " through EtcdMembers and may delete the volume of a member that is being restored;"
                        + " restore into a new cluster: create an empty etcd as a plain StatefulSet, name it in target.statefulSet,"
                        + " and set foreignCluster: Allow (docs/how-to/distributions.md)");
    }
}
