package dev.rekindle.node;

import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.etcd.MemberStatus;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What one member was seen doing.
 *
 * @param clusterId of the etcd that answers on its peer port, even without a quorum
 * @param status from its client port
 * @param members as it knows them; empty without a status
 * @param offered the restore that its machine has begun, and waits to give to others
 */
record MemberState(
        Peer peer,
        OptionalLong clusterId,
        Optional<MemberStatus> status,
        boolean hasQuorum,
        List<EtcdMember> members,
        Optional<JoinTicket> offered) {
    boolean runsEtcd() {
        return clusterId.isPresent() || status.isPresent();
    }

    boolean isOf(long cluster) {
        return clusterId.equals(OptionalLong.of(cluster))
                || status.filter(found -> found.clusterId() == cluster).isPresent();
    }

    long revision() {
        return status.map(MemberStatus::revision).orElse(0L);
    }

    /** Describes it for a plan. */
    String describe() {
        String state = hasQuorum
                ? "serves revision " + revision()
                : status.isPresent()
                        ? "has revision " + revision() + " without a quorum"
                        : runsEtcd() ? "runs, but does not serve" : "does not answer";
        return peer.name() + " " + state;
    }
}
