package dev.rekindle.controller.restore.steps;

import com.google.protobuf.ByteString;
import dev.rekindle.backup.etcd.EtcdConnection;
import dev.rekindle.backup.etcd.EtcdException;
import dev.rekindle.backup.etcd.EtcdMember;
import dev.rekindle.backup.etcd.MemberList;
import dev.rekindle.backup.etcd.MemberStatus;
import dev.rekindle.backup.etcd.RangeQuery;
import dev.rekindle.controller.etcd.InitialClusterFlag;
import dev.rekindle.controller.restore.steps.MemberVerifier.MemberVerification.Hash;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Checks that the cluster has its full size: all desired members vote, serve and have the same hash. It queries etcd
 * and never trusts the owner's status.
 */
final class ClusterHealthCheck {
    /** Read only to test that reads work, as in etcd's own health check. The key need not exist. */
    private static final ByteString HEALTH_KEY = ByteString.copyFromUtf8("health");

    private final MemberConnector etcd;

    sealed interface ClusterHealth {
        /** All members serve. */
        record Healthy(String initialCluster) implements ClusterHealth {}

        /** Some members do not serve yet. */
        record Incomplete(String message) implements ClusterHealth {}

        /** The members' hashes differ. */
        record Diverged(String message) implements ClusterHealth {}
    }

    ClusterHealthCheck(MemberConnector etcd) {
        this.etcd = etcd;
    }

    /** Checks the number of voters and makes a quorum read on every pod. Does not compare data. */
    ClusterHealth members(RestoreContext context) throws ProblemException {
        List<Pod> pods = pods(context);
        int wanted = context.size();
        if (pods.size() < wanted) {
            return new ClusterHealth.Incomplete(pods.size() + " of " + wanted + " pods run");
        }
        try {
            MemberList members =
                    call(context, pods.getFirst(), etcd -> etcd.maintenance().members());
            long voters = members.members().stream()
                    .filter(member -> member.role() == EtcdMember.Role.VOTER
                            && !member.name().isEmpty())
                    .count();
            if (voters != wanted || members.members().size() != wanted) {
                return new ClusterHealth.Incomplete(voters + " of " + wanted + " members vote");
            }
            for (Pod pod : pods) {
                if (!call(context, pod, etcd -> serves(etcd, members.clusterId()))) {
                    return new ClusterHealth.Incomplete(
                            pod.getMetadata().getName() + " does not serve in this cluster yet");
                }
            }
            return new ClusterHealth.Healthy(InitialClusterFlag.of(members).text());
        } catch (EtcdException e) {
            return new ClusterHealth.Incomplete(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Compares the hashes of all members, each of which reads its whole database.
     *
     * @param healthy the result of {@link #members}
     */
    ClusterHealth hashes(RestoreContext context, ClusterHealth.Healthy healthy) throws ProblemException {
        try {
            return compareHashes(context, healthy);
        } catch (EtcdException e) {
            return new ClusterHealth.Incomplete(String.valueOf(e.getMessage()));
        }
    }

    private ClusterHealth compareHashes(RestoreContext context, ClusterHealth.Healthy healthy)
            throws EtcdException, ProblemException {
        List<Pod> pods = pods(context);
        long revision = call(
                        context, pods.getFirst(), etcd -> etcd.maintenance().status())
                .revision();
        var hashes = new ArrayList<Hash>();
        for (Pod pod : pods) {
            hashes.add(call(context, pod, etcd -> MemberVerifier.hash(etcd, revision)));
        }
        Hash first = hashes.getFirst();
        if (hashes.stream().anyMatch(hash -> !hash.isComparableTo(first))) {
            return new ClusterHealth.Incomplete("a compaction interrupted the hash comparison; retrying");
        }
        if (hashes.stream().anyMatch(hash -> hash.value() != first.value())) {
            return new ClusterHealth.Diverged("the members differ at revision " + revision + ": "
                    + hashes.stream().map(Hash::hex).collect(Collectors.joining(", ")));
        }
        return healthy;
    }

    /**
     * Returns whether a member belongs to this cluster and serves quorum reads. A permission error counts as served.
     */
    private static boolean serves(EtcdConnection etcd, long clusterId) throws EtcdException {
        MemberStatus status = etcd.maintenance().status();
        if (status.clusterId() != clusterId || status.leader() == 0) {
            return false;
        }
        try {
            etcd.kv().range(RangeQuery.key(HEALTH_KEY).countOnly());
            return true;
        } catch (EtcdException e) {
            if (e.kind() == EtcdException.Kind.DENIED) {
                return true;
            }
            throw e;
        }
    }

    private static List<Pod> pods(RestoreContext context) {
        return context.target().podNames().stream()
                .flatMap(name -> context.pod(name).stream())
                .filter(pod -> pod.getStatus() != null && pod.getStatus().getPodIP() != null)
                .toList();
    }

    private <T> T call(RestoreContext context, Pod pod, MemberConnector.MemberCall<T> request)
            throws EtcdException, ProblemException {
        return etcd.call(context.restore(), context.target(), pod, request);
    }
}
