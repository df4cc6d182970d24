package dev.rekindle.salvage;

import dev.rekindle.localize.receipt.Receipt;
import dev.rekindle.localize.wal.WalMetadata;
import dev.rekindle.salvage.apply.Proposal;
import dev.rekindle.salvage.base.BaseLink;
import dev.rekindle.salvage.wal.RaftLog;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The directories of one cluster's members, with the log that they hold together. */
public record Survivors(List<MemberDirectory> members, BaseLink.Origin origin) {
    /** Joins the logs. The caller closes the directories. */
    public static Survivors of(List<MemberDirectory> members) throws IOException, CommandFailedException {
        List<WalMetadata> ids =
                members.stream().flatMap(each -> each.wal().metadata().stream()).toList();
        List<Long> clusters =
                ids.stream().map(WalMetadata::clusterId).distinct().toList();
        if (clusters.size() > 1) {
            throw notTogether("the directories are of different clusters: "
                    + clusters.stream().map(Long::toHexString).collect(Collectors.joining(", ")));
        }
        Optional<Receipt> receipt = Optional.empty();
        for (MemberDirectory member : members) {
            receipt = receipt.isPresent() ? receipt : member.receipt();
        }
        try {
            return new Survivors(
                    List.copyOf(members),
                    new BaseLink.Origin(
                            new RaftLog(
                                    members.stream().map(MemberDirectory::wal).toList()),
                            clusters.stream().findFirst(),
                            ids.stream().map(WalMetadata::memberId).collect(Collectors.toSet()),
                            receipt));
        } catch (RaftLog.ForkException e) {
            throw notTogether(e.getMessage() + ", as after a restore or --force-new-cluster on some of the members");
        }
    }

    private static CommandFailedException notTogether(String cause) {
        return ErrorReport.usage(
                        cause, "pass one directory at a time, and compare the results with rekindle snapshot diff")
                .asException();
    }

    public RaftLog log() {
        return origin.log();
    }

    /** Counts the requests after an entry that may change keys. Some may have failed. It needs no base. */
    public long writesAfter(long index) throws IOException {
        long count = 0;
        for (var later = log().indexesAfter(index).iterator(); later.hasNext(); ) {
            count += Proposal.of(log().entry(later.nextLong())).request().mayWrite() ? 1 : 0;
        }
        return count;
    }

    /** Returns the last entry that is known to have existed. */
    long end() {
        return members.stream()
                .mapToLong(each -> Math.max(each.wal().commit(), each.databaseIndex()))
                .reduce(Math.max(log().last(), log().committed()), Math::max);
    }

    /** Returns whether most voters' logs are here to their ends. The best of them then has every acknowledged write. */
    boolean areMajorityOf(List<Long> voters) {
        long intact = members.stream()
                .filter(MemberDirectory::isEndIntact)
                .flatMap(each -> each.wal().metadata().stream())
                .map(WalMetadata::memberId)
                .distinct()
                .filter(voters::contains)
                .count();
        return 2 * intact > voters.size();
    }
}
