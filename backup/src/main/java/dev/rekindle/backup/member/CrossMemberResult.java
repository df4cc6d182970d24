package dev.rekindle.backup.member;

import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.snapshot.HashKv;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The result of comparing a snapshot with the members. */
public record CrossMemberResult(Method method, Finding finding, List<MemberVerdict> members) {

    /** The result if the comparison is turned off. */
    public static final CrossMemberResult SKIPPED = new CrossMemberResult(Method.NONE, Finding.NOT_COMPARED, List.of());

    /** How the members are compared. */
    public enum Method {
        /** Not at all. */
        NONE,
        /** By the HashKV call of every member. */
        HASH_KV,
        /** By the checksum of each row in another member's snapshot. */
        ROWS
    }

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
        /** No member could be compared. */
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
     * @param rows the number of rows that were compared with the member's snapshot
     * @param reason empty for {@code EQUAL}
     */
    public record MemberVerdict(
            EtcdMember member,
            Verdict verdict,
            Optional<String> version,
            Optional<HashKv> hash,
            OptionalLong rows,
            String reason) {}

    public CrossMemberResult {
        members = List.copyOf(members);
    }

    /** Decides by majority. The source counts as agreeing unless its verdict says otherwise. */
    static CrossMemberResult byMajority(Method method, long sourceId, List<MemberVerdict> verdicts) {
        return new CrossMemberResult(method, finding(sourceId, verdicts), verdicts);
    }

    private static Finding finding(long sourceId, List<MemberVerdict> verdicts) {
        long equal = count(verdicts, Verdict.EQUAL);
        long differing = count(verdicts, Verdict.DIFFERS);
        Verdict source = verdicts.stream()
                .filter(verdict -> verdict.member().id() == sourceId)
                .map(MemberVerdict::verdict)
                .findFirst()
                .orElse(Verdict.UNKNOWN);
        if (source == Verdict.DIFFERS) {
            return Finding.SOURCE_DIFFERS;
        }
        if (equal + differing == 0) {
            return Finding.NOT_COMPARED;
        }
        if (differing == 0) {
            return Finding.AGREED;
        }
        long agreeing = source == Verdict.EQUAL ? equal : equal + 1;
        if (agreeing > differing) {
            return Finding.OTHERS_DIFFER;
        }
        return agreeing == differing ? Finding.UNDECIDED : Finding.SOURCE_DIFFERS;
    }

    private static long count(List<MemberVerdict> verdicts, Verdict wanted) {
        return verdicts.stream().filter(verdict -> verdict.verdict() == wanted).count();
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
