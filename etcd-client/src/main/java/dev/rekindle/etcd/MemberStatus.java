package dev.rekindle.etcd;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A member's status response.
 *
 * @param version the server version, e.g. {@code 3.6.16}
 * @param databaseSize the file size in bytes
 * @param databaseSizeInUse in bytes, without free pages
 * @param leader the leader's ID, or 0 if there is none
 * @param errors includes alarms
 * @param storageVersion since 3.6
 * @param databaseQuota in bytes; since 3.6
 */
public record MemberStatus(
        long clusterId,
        long memberId,
        long revision,
        String version,
        long databaseSize,
        long databaseSizeInUse,
        long leader,
        long raftTerm,
        long raftIndex,
        long appliedIndex,
        EtcdMember.Role role,
        List<String> errors,
        Optional<String> storageVersion,
        OptionalLong databaseQuota) {

    public MemberStatus {
        errors = List.copyOf(errors);
    }

    /** Returns whether this member is the leader. */
    public boolean isLeader() {
        return leader == memberId;
    }
}
