package dev.rekindle.e2e.peer;

import dev.rekindle.testing.EtcdMember;
import dev.rekindle.testing.EtcdStatus;
import java.util.List;

/**
 * Reads and changes a cluster's membership through one member. Each call throws {@link MemberUnreachableException} if that
 * member fails.
 */
interface Membership {
    /** Lists the members with a quorum read. */
    List<EtcdMember> members(int asked);

    EtcdStatus status(int asked);

    void addLearner(int asked, String peerUrl);

    void promote(int asked, long id);

    void remove(int asked, long id);
}
