package dev.rekindle.backup.member;

import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.etcd.MemberStatus;
import java.util.Optional;

/** A member list entry with the member's own status. */
public record MemberView(EtcdMember member, Origin origin, Observation observation) {

    /** The source of the member's address. */
    public enum Origin {
        /** The caller specified its endpoint. */
        NAMED,
        /** The address is from the member list. The member is compared but never serves the snapshot. */
        ADVERTISED
    }

    /** The result of the status call. */
    public sealed interface Observation {
        /** The member responded. */
        record Seen(MemberStatus status) implements Observation {}

        /** The call failed; {@code reason} is for users. */
        record Unreachable(String reason) implements Observation {}
    }

    /** Returns the member's status, if it responded. */
    public Optional<MemberStatus> status() {
        return observation instanceof Observation.Seen(MemberStatus status) ? Optional.of(status) : Optional.empty();
    }

    /** Returns a copy with a newer observation. */
    public MemberView with(Observation newer) {
        return new MemberView(member, origin, newer);
    }
}
