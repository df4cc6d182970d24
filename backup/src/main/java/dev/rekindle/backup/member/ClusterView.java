package dev.rekindle.backup.member;

import dev.rekindle.etcd.EtcdAlarm;
import java.util.List;

/**
 * The observed state of a cluster.
 *
 * @param linearizableRevision the committed revision; a member below it is lagging
 */
public record ClusterView(long clusterId, long linearizableRevision, List<MemberView> members, List<EtcdAlarm> alarms) {

    public ClusterView {
        members = List.copyOf(members);
        alarms = List.copyOf(alarms);
    }

    /** Returns the ID in hex, as etcd prints it. */
    public String hexId() {
        return Long.toHexString(clusterId);
    }
}
