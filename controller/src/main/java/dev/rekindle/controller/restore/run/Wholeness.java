package dev.rekindle.controller.restore.run;

import com.google.protobuf.ByteString;
import dev.rekindle.backup.etcd.EtcdConnection;
import dev.rekindle.backup.etcd.EtcdException;
import dev.rekindle.backup.etcd.EtcdMember;
import dev.rekindle.backup.etcd.MemberList;
import dev.rekindle.backup.etcd.MemberStatus;
import dev.rekindle.backup.etcd.RangeQuery;
import dev.rekindle.controller.etcd.InitialCluster;
import dev.rekindle.controller.restore.run.MemberProof.ProofResult.Hash;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Checks that the cluster has its full size: all desired members vote, serve and have the same hash. It queries etcd
 * and never trusts the owner's status.
 */
final class Wholeness {
    /** Read only to test that reads work, as in etcd's own health check. The key need not exist. */
    private static final ByteString ANY = ByteString.copyFromUtf8("health");

    private final MemberEtcd etcd;

    sealed interface Found {
        /** All members serve. */
        record Whole(String initialCluster) implements Found {}

        /** Some members do not serve yet. */
        record Growing(String message) implements Found {}

        /** The members' hashes differ. */
        record Split(String message) implements Found {}
    }

    Wholeness(MemberEtcd etcd) {
        this.etcd = etcd;
    }

    /** Checks the number of voters and makes a quorum read on every pod. Does not compare data. */
    Found members(Run context) throws ProblemException {
        List<Pod> pods = pods(context);
        int wanted = context.size();
        if (pods.size() < wanted) {
            return new Found.Growing(pods.size() + " of " + wanted + " pods run");
        }
        try {
            MemberList members =
                    ask(context, pods.getFirst(), etcd -> etcd.maintenance().members());
            long voters = members.members().stream()
                    .filter(member -> member.role() == EtcdMember.Role.VOTER
                            && !member.name().isEmpty())
                    .count();
            if (voters != wanted || members.members().size() != wanted) {
                return new Found.Growing(voters + " of " + wanted + " members vote");
            }
            for (Pod pod : pods) {
                if (!ask(context, pod, etcd -> serves(etcd, members.clusterId()))) {
                    return new Found.Growing(pod.getMetadata().getName() + " does not serve in this cluster yet");
                }
            }
            return new Found.Whole(InitialCluster.of(members).text());
        } catch (EtcdException e) {
            return new Found.Growing(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Compares the hashes of all members, each of which reads its whole database.
     *
     * @param whole the result of {@link #members}
     */
    Found hashes(Run context, Found.Whole whole) throws ProblemException {
        try {
            return compared(context, whole);
        } catch (EtcdException e) {
            return new Found.Growing(String.valueOf(e.getMessage()));
        }
    }

    private Found compared(Run context, Found.Whole whole) throws EtcdException, ProblemException {
        List<Pod> pods = pods(context);
        long revision = ask(context, pods.getFirst(), etcd -> etcd.maintenance().status())
                .revision();
        var hashes = new ArrayList<Hash>();
        for (Pod pod : pods) {
            hashes.add(ask(context, pod, etcd -> MemberProof.hash(etcd, revision)));
        }
        Hash first = hashes.getFirst();
        if (hashes.stream().anyMatch(hash -> !hash.comparesTo(first))) {
            return new Found.Growing("a compaction interrupted the hash comparison; retrying");
        }
        if (hashes.stream().anyMatch(hash -> hash.value() != first.value())) {
            return new Found.Split("the members differ at revision " + revision + ": "
                    + hashes.stream().map(Hash::hex).collect(Collectors.joining(", ")));
        }
        return whole;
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
            etcd.kv().range(RangeQuery.key(ANY).countOnly());
            return true;
        } catch (EtcdException e) {
            if (e.kind() == EtcdException.Kind.DENIED) {
                return true;
            }
            throw e;
        }
    }

    private static List<Pod> pods(Run context) {
        return context.target().podNames().stream()
                .flatMap(name -> context.pod(name).stream())
                .filter(pod -> pod.getStatus() != null && pod.getStatus().getPodIP() != null)
                .toList();
    }

    private <T> T ask(Run context, Pod pod, MemberEtcd.Question<T> question) throws EtcdException, ProblemException {
        return etcd.ask(context.restore(), context.target(), pod, question);
    }
}
