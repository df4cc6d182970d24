package dev.rekindle.salvage.base;

import dev.rekindle.localize.receipt.Receipt;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.replay.BulkLoader;
import dev.rekindle.salvage.apply.Proposal;
import dev.rekindle.salvage.apply.Request;
import dev.rekindle.salvage.wal.RaftLog;
import dev.rekindle.snapshot.HashKv;
import dev.rekindle.snapshot.Member;
import dev.rekindle.snapshot.RevisionUnavailableException;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.SnapshotReport;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Tells whether a base and a log are of one history. IDs cannot: a restore starts the index again, and may keep them. So the base's
 * last writes are looked for in the entries up to its index.
 *
 * @param refusal why they are not
 * @param doubt why that is not confirmed
 * @param endsWithLastEntry whether the entry at the base's index has the base's last write
 */
public record BaseLink(Optional<String> refusal, Optional<String> doubt, boolean endsWithLastEntry) {
    /** So many requests in a row hardly all fail. */
    private static final int MAX_UNEXPLAINED = 1000;

    /** One write proves little, because clients repeat themselves. Reading the whole log again would take too long. */
    private static final int MAX_MATCHED = 1000;

    private static final String OTHER_HISTORY = ", so it is of another etcd or from before a restore";

    /**
     * What the directories tell of their etcd.
     *
     * @param receipt of the restore that has created them
     */
    public record Origin(RaftLog log, Optional<Long> clusterId, Set<Long> memberIds, Optional<Receipt> receipt) {}

    /** Returns why a backup does not fit, as far as its manifest tells. */
    public static Optional<String> refusal(Manifest manifest, Origin origin) {
        if (RestoredSnapshot.of(origin)
                .filter(restored -> restored.isOf(manifest))
                .isPresent()) {
            return Optional.empty();
        }
        if (manifest.salvage().isPresent()) {
            return Optional.of("it was salvaged itself");
        }
        if (!isOfCluster(manifest, origin)) {
            return Optional.of("it is of cluster " + manifest.source().clusterId() + ", and the WAL is of cluster "
                    + origin.clusterId().map(Long::toHexString).orElseThrow());
        }
        OptionalLong index = manifest.snapshot().consistentIndex();
        return index.isPresent() ? outOfReach(index.getAsLong(), origin.log()) : Optional.empty();
    }

    public static boolean isOfCluster(Manifest manifest, Origin origin) {
        return origin.clusterId()
                .map(id -> Long.toHexString(id).equals(manifest.source().clusterId()))
                .orElse(true);
    }

    private static Optional<String> outOfReach(long index, RaftLog log) {
        if (log.has(index) || log.has(index + 1)) {
            return Optional.empty();
        }
        String position = "it ends at entry " + index + ", and the WAL ";
        if (log.last() == 0) {
            return Optional.of("the WAL has no entry");
        }
        return Optional.of(
                index < log.first()
                        ? "it is older than the WAL: " + position + "starts at " + log.first()
                        : index > log.last()
                                ? "it is newer than the WAL, or from before a restore: " + position + "at " + log.last()
                                : position + "has a hole there");
    }

    public static BaseLink check(Base base, Origin origin) throws IOException {
        if (base.kind() != Base.Kind.BACKUP && base.kind() != Base.Kind.DATABASE) {
            return new BaseLink(Optional.empty(), Optional.empty(), true);
        }
        Optional<String> refusal = base.kind() == Base.Kind.BACKUP ? refusalOfBackup(base, origin) : Optional.empty();
        OptionalLong term = origin.log().term(base.index());
        if (refusal.isEmpty() && base.term() > 0 && term.isPresent() && term.getAsLong() != base.term()) {
            refusal = Optional.of("its entry " + base.index() + " has term " + base.term()
                    + ", and that of the WAL has term " + term.getAsLong() + OTHER_HISTORY);
        }
        return refusal.isPresent() ? refused(refusal.get()) : findLastWrites(base, origin);
    }

    private static Optional<String> refusalOfBackup(Base base, Origin origin) throws IOException {
        if (BulkLoader.wrote(base.file().bbolt())) {
            return Optional.of("Rekindle has built it from changes, so its place in the WAL is not known");
        }
        if (base.file().revision() < restoredRevision(origin)) {
            return Optional.of("it is from before the restore that created this member");
        }
        boolean membersChanged = origin.log().memberChanges().stream().anyMatch(index -> index > base.index());
        if (!membersChanged
                && !origin.memberIds().isEmpty()
                && base.file().members().stream().map(Member::id).noneMatch(origin.memberIds()::contains)) {
            return Optional.of("it has other members" + OTHER_HISTORY);
        }
        return outOfReach(base.index(), origin.log());
    }

    private static BaseLink findLastWrites(Base base, Origin origin) throws IOException {
        RaftLog log = origin.log();
        var rows = new LastRows(base.file());
        // Without a login and an alarm, nothing refuses a plain put.
        boolean guarded = base.file().authentication() == SnapshotReport.Authentication.ENABLED
                || !base.file().alarms().isEmpty();
        long expected = base.file().revision();
        boolean endsWithLastEntry = false;
        boolean foundPut = false;
        // A request that failed may look like the one that wrote a row, which is then left over.
        boolean inStep = true;
        int matched = 0;
        int unexplained = 0;
        Optional<Proposal> newest = Optional.empty();
        long index = base.index();
        for (; log.has(index) && !(foundPut && Math.max(matched, unexplained) >= MAX_MATCHED); index--) {
            Proposal proposal = Proposal.of(log.entry(index));
            Request request = proposal.request();
            newest = newest.or(() -> Optional.of(proposal).filter(each -> each.id() != 0));
            boolean cannotFail = !guarded && isPlainPut(request);
            if (rows.revision() > restoredRevision(origin) && rows.mayBeOf(request)) {
                endsWithLastEntry |= index == base.index();
                foundPut |= rows.hasPut();
                inStep &= cannotFail || !rows.hasPut();
                matched++;
                expected--;
                rows.previous();
            } else if (request.mayWrite()) {
                boolean hasAllRows = rows.revision() == expected || expected == 1;
                unexplained += hasAllRows || foundPut || unexplained == 0 ? 1 : 0;
                if (hasAllRows && ((inStep && cannotFail) || (!foundPut && unexplained > MAX_UNEXPLAINED))) {
                    return refused("it lacks the write of entry " + index + OTHER_HISTORY);
                }
            }
            guarded |= request instanceof Request.AuthChange || request instanceof Request.AlarmChange;
        }
        // A member's db may have a damaged row and still be the best base, but not if that is its last one.
        if (index == 0 && log.startsEmpty() && rows.revision() > 0 && (base.kind() == Base.Kind.BACKUP || !foundPut)) {
            return refused("no entry has written its revision " + rows.revision() + OTHER_HISTORY);
        }
        if (foundPut) {
            return new BaseLink(Optional.empty(), takenEarlier(base, newest), endsWithLastEntry);
        }
        // Until the first write, a restored etcd 3.4 stores the index of the restore, and those entries have no ID.
        for (long next = base.index() + 1; index == 0 && newest.isEmpty() && log.has(next); next++) {
            newest = Optional.of(Proposal.of(log.entry(next))).filter(each -> each.id() != 0);
        }
        Optional<String> earlier = takenEarlier(base, newest);
        if (earlier.isPresent()) {
            return refused(earlier.get());
        }
        boolean confirmed = (log.startsEmpty() && rows.revision() == 0)
                || isAsRestored(base, origin)
                || (unexplained == 0 && newest.isPresent() && base.manifest().isPresent());
        return new BaseLink(
                Optional.empty(),
                confirmed
                        ? Optional.empty()
                        : Optional.of("none of the writes in " + base.name()
                                + " is in the WAL, so it may be of another history"),
                endsWithLastEntry);
    }

    private static boolean isPlainPut(Request request) {
        return request instanceof Request.Put put && put.lease() == 0 && !put.keepsValue() && !put.keepsLease();
    }

    private static Optional<String> takenEarlier(Base base, Optional<Proposal> newest) {
        return base.manifest()
                .map(manifest -> manifest.time().finished())
                .filter(time -> newest.filter(each -> each.isOfStartAfter(time)).isPresent())
                .map(
                        _ ->
                                "by the clocks, the backup is older than the etcd that wrote its entries, so it may be from before a restore");
    }

    private static long restoredRevision(Origin origin) {
        return origin.receipt()
                .map(receipt ->
                        receipt.origin().revision() + receipt.revisionBump().orElse(0))
                .orElse(0L);
    }

    /** Returns whether no key has changed since the restore. */
    private static boolean isAsRestored(Base base, Origin origin) throws IOException {
        Optional<HashKv> restored = origin.receipt().flatMap(Receipt::restoredHashKv);
        try {
            return restored.isPresent()
                    && base.file().revision() == restoredRevision(origin)
                    && base.file().hashKv(SnapshotFile.CURRENT).equals(restored.get());
        } catch (RevisionUnavailableException e) {
            throw new IllegalStateException("the current revision is always available", e);
        }
    }

    private static BaseLink refused(String why) {
        return new BaseLink(Optional.of(why), Optional.empty(), false);
    }
}
