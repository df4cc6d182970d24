package dev.rekindle.backup.member;

import dev.rekindle.backup.etcd.EtcdMember;
import dev.rekindle.snapshot.HashKv;
import java.util.List;
import java.util.Optional;

/** The result of comparing a snapshot with the members. */
public record CrossMemberResult(Finding finding, List<MemberVerdict> members) {

    /** The overall result. */
    public enum Finding {
        /** Every member that could be compared agrees. */
        AGREED,
        /** A minority without the source differs. The snapshot is valid; those members need repair. */
        OTHERS_DIFFER,
        /** The source differs, or its data changed in transit. The snapshot is invalid. */
        SOURCE_DIFFERS,
        /** As many members differ as agree, so there is no majority. */
        UNDECIDED,
        /** No member's hash could be compared. */
        NOT_COMPARED
    }

    /** Whether a member matches the snapshot. */
    public enum Verdict {
        EQUAL,
        DIFFERS,
        UNKNOWN
    }

    /**
     * The result for one member.
     *
     * @param version the etcd version; empty if the member did not respond
     * @param reason empty for {@code EQUAL}
     */
    public record MemberVerdict(
            EtcdMember member, Verdict verdict, Optional<String> version, Optional<HashKv> hash, String reason) {}

    public CrossMemberResult {
        members = List.copyOf(members);
    }

    /** Returns whether the snapshot may be published. */
    public boolean permits() {
        return switch (finding) {
            case AGREED, OTHERS_DIFFER, NOT_COMPARED -> true;
            case SOURCE_DIFFERS, UNDECIDED -> false;
        };
    }

    /** Lists the differing members for a message. */
    public String differing() {
        return members.stream()
                .filter(member -> member.verdict() == Verdict.DIFFERS)
                .map(member -> member.member().label() + " (" + member.reason() + ")")
                .reduce((a, b) -> a + ", " + b)
                .orElse("none");
    }
}
