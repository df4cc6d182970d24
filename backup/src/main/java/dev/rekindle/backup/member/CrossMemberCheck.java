package dev.rekindle.backup.member;

import dev.rekindle.backup.member.CrossMemberResult.MemberVerdict;
import dev.rekindle.backup.member.CrossMemberResult.Verdict;
import dev.rekindle.backup.member.MemberHash.Reply;
import dev.rekindle.etcd.HashKvAnswer;
import dev.rekindle.etcd.MemberStatus;
import dev.rekindle.snapshot.HashKv;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Compares a snapshot with every member by HashKV. A snapshot of a corrupt database still has a valid trailer, so only
 * the other members reveal the corruption.
 *
 * <p>Hashes are comparable only at equal compact revisions. A member may have compacted since, or return a cached hash
 * of an earlier compaction (etcd 3.5.5 and later, {@code mvcc/hash.go}). The snapshot is then hashed at that compact
 * revision. If that is impossible, the verdict is unknown, never "differs".
 */
public final class CrossMemberCheck {
    private static final long NEVER = -1;

    private final long sourceId;
    private final SnapshotHashes snapshot;

    /** Creates a check for a snapshot from the given member. */
    public CrossMemberCheck(long sourceId, SnapshotHashes snapshot) {
        this.sourceId = sourceId;
        this.snapshot = snapshot;
    }

    /** Evaluates the responses. Fails only if the snapshot file cannot be read. */
    public CrossMemberResult judge(List<MemberHash> replies) throws IOException {
        Optional<Reply.Hashed> source = replies.stream()
                .filter(reply -> reply.member().id() == sourceId)
                .map(MemberHash::reply)
                .filter(Reply.Hashed.class::isInstance)
                .map(Reply.Hashed.class::cast)
                .findFirst();
        var verdicts = new ArrayList<MemberVerdict>();
        for (MemberHash reply : replies) {
            verdicts.add(
                    switch (reply.reply()) {
                        case Reply.Silent(String reason) ->
                            new MemberVerdict(
                                    reply.member(),
                                    Verdict.UNKNOWN,
                                    Optional.empty(),
                                    Optional.empty(),
                                    OptionalLong.empty(),
                                    reason);
                        case Reply.Hashed hashed -> compare(reply, hashed, source);
                    });
        }
        return CrossMemberResult.byMajority(CrossMemberResult.Method.HASH_KV, sourceId, verdicts);
    }

    private MemberVerdict compare(MemberHash member, Reply.Hashed hashed, Optional<Reply.Hashed> source)
            throws IOException {
        HashKvAnswer answer = hashed.answer();
        long compacted = answer.compacted().orElse(NEVER);
        Optional<HashKv> own = snapshot.compactedAt(compacted);
        if (own.isPresent() && own.get().revision() != answer.revision()) {
            return verdict(member, hashed, Verdict.UNKNOWN, "it hashed revision " + answer.revision());
        }
        if (own.isPresent() && own.get().hash() == answer.hash()) {
            return verdict(member, hashed, Verdict.EQUAL, "");
        }
        boolean comparable = compacted == NEVER || snapshot.hasLiveKeys() || skipsCompactedTombstones(hashed.status());
        if (own.isPresent() && comparable) {
            return verdict(
                    member,
                    hashed,
                    Verdict.DIFFERS,
                    "hash " + hex(answer.hash()) + ", the snapshot's is "
                            + hex(own.get().hash()));
        }
        return againstSource(member, hashed, source);
    }

    /** Compares with the source's response instead, if both use the same hash rule and compact revision. */
    private MemberVerdict againstSource(MemberHash member, Reply.Hashed hashed, Optional<Reply.Hashed> source) {
        String reason = "hashed from compact revision " + hashed.answer().compactRevision() + " by etcd "
                + hashed.status().version() + ", which this snapshot cannot be compared at";
        boolean sameTerms = member.member().id() != sourceId
                && source.isPresent()
                && source.get().answer().compacted().equals(hashed.answer().compacted())
                && source.get().answer().revision() == hashed.answer().revision()
                && skipsCompactedTombstones(source.get().status()) == skipsCompactedTombstones(hashed.status());
        if (!sameTerms) {
            return verdict(member, hashed, Verdict.UNKNOWN, reason);
        }
        long expected = source.get().answer().hash();
        return expected == hashed.answer().hash()
                ? verdict(member, hashed, Verdict.EQUAL, "")
                : verdict(
                        member,
                        hashed,
                        Verdict.DIFFERS,
                        "hash " + hex(hashed.answer().hash()) + ", the source answers " + hex(expected));
    }

    /**
     * Since 3.4.34, 3.5.16 and 3.6, a tombstone at the compact revision is not hashed (etcd changelogs, "HashKV").
     * Older servers hash it if a compaction is unfinished and no key is live, which causes a harmless mismatch.
     */
    private static boolean skipsCompactedTombstones(MemberStatus status) {
        String[] parts = status.version().split("[.-]", -1);
        if (parts.length < 3) {
            return false;
        }
        try {
            int major = Integer.parseInt(parts[0]);
            int minor = Integer.parseInt(parts[1]);
            int patch = Integer.parseInt(parts[2]);
            if (major != 3) {
                return major > 3;
            }
            return minor >= 6 || (minor == 5 && patch >= 16) || (minor == 4 && patch >= 34);
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private static MemberVerdict verdict(MemberHash member, Reply.Hashed hashed, Verdict verdict, String reason) {
        HashKvAnswer answer = hashed.answer();
        var hash =
                new HashKv(answer.hash(), answer.revision(), answer.compacted().orElse(NEVER));
        return new MemberVerdict(
                member.member(),
                verdict,
                Optional.of(hashed.status().version()),
                Optional.of(hash),
                OptionalLong.empty(),
                reason);
    }

    private static String hex(long hash) {
        return String.format(Locale.ROOT, "%08x", hash);
    }
}
