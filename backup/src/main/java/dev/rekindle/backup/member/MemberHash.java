package dev.rekindle.backup.member;

import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.etcd.HashKvAnswer;
import dev.rekindle.etcd.MemberStatus;

/** A member and the result of its HashKV call. */
public record MemberHash(EtcdMember member, Reply reply) {

    /** The result of the call. */
    public sealed interface Reply {
        /** The member returned a hash. */
        record Hashed(MemberStatus status, HashKvAnswer answer) implements Reply {}

        /** The member returned no hash; {@code reason} is for users. */
        record Silent(String reason) implements Reply {}
    }
}
