package dev.rekindle.controller.restore.target;

import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Assigns pod roles according to how the owner scales a cluster. A pod without a role is not injected: it starts empty
 * and joins.
 */
final class RoleAssignment {
    private RoleAssignment() {}

    /** Restores all pods from the snapshot, because nothing adds members to a plain StatefulSet. */
    static List<PodRole> ofStaticSet(List<String> pods) {
        return pods.stream().map(pod -> new PodRole(pod, Role.MEMBER)).toList();
    }

    /**
     * Assigns roles for etcd-operator with a StatefulSet. A ConfigMap lists the current replicas as the initial
     * cluster; if there are several, all are restored. The other pods join one by one and must not find old data.
     *
     * @param pods all desired pods, by ordinal
     * @param initial the current initial cluster; empty if there is none yet
     * @param withData pods that exist or have a volume
     */
    static List<PodRole> ofOperatorSet(List<String> pods, Set<String> initial, Set<String> withData) {
        if (initial.size() <= 1) {
            return seedAndJoiners(pods, withData);
        }
        var roles = new ArrayList<PodRole>();
        for (String pod : pods) {
            if (initial.contains(pod)) {
                roles.add(new PodRole(pod, Role.MEMBER));
            } else if (withData.contains(pod)) {
                roles.add(new PodRole(pod, Role.JOINER));
            }
        }
        return List.copyOf(roles);
    }

    /**
     * Assigns roles for etcd-operator with bare pods. The first pod always lists only itself, and the operator creates
     * no other pod without a quorum.
     */
    static List<PodRole> ofBarePods(List<String> pods, Set<String> withData) {
        return seedAndJoiners(pods, withData);
    }

    private static List<PodRole> seedAndJoiners(List<String> pods, Set<String> withData) {
        var roles = new ArrayList<PodRole>();
        for (int i = 0; i < pods.size(); i++) {
            if (i == 0) {
                roles.add(new PodRole(pods.get(i), Role.SEED));
            } else if (withData.contains(pods.get(i))) {
                roles.add(new PodRole(pods.get(i), Role.JOINER));
            }
        }
        return List.copyOf(roles);
    }
}
