package dev.rekindle.etcd;

import java.util.List;

/**
 * An entry of etcd's {@code MemberList}.
 *
 * @param name empty until the member has started once
 */
public record EtcdMember(long id, String name, List<String> peerUrls, List<String> clientUrls, Role role) {

    /** Whether the member votes. */
    public enum Role {
        /** Counts for quorum. */
        VOTER,
        /** Receives the log, and serves few calls. */
        LEARNER
    }

    public EtcdMember {
        peerUrls = List.copyOf(peerUrls);
        clientUrls = List.copyOf(clientUrls);
    }

    /** Returns the ID in hex, as etcd prints it. */
    public String hexId() {
        return Long.toHexString(id);
    }

    /** Returns name and ID for messages. */
    public String label() {
        return (name.isEmpty() ? "(not started)" : name) + " " + hexId();
    }
}
