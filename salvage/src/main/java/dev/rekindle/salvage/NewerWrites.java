package dev.rekindle.salvage;

import dev.rekindle.localize.request.Target;
import dev.rekindle.localize.wal.WalMetadata;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.salvage.base.Base;
import dev.rekindle.salvage.base.BaseLink;
import dev.rekindle.salvage.wal.RaftLog;
import dev.rekindle.salvage.wal.Wal;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Estimates what a restore drops of a member's writes. It applies nothing, so requests that failed count too. */
public final class NewerWrites {
    private NewerWrites() {}

    /** Returns the cluster of the member's WAL, in hex, or empty if that cannot be read. */
    public static Optional<String> clusterOf(Target target) {
        try {
            Path wal = target.walDir().orElse(target.dataDir().resolve("member/wal"));
            return Wal.segments(wal).stream()
                    .flatMap(segment -> WalMetadata.read(segment).stream())
                    .findFirst()
                    .map(ids -> Long.toHexString(ids.clusterId()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /**
     * Returns a clause such as {@code holds up to 3 newer writes}. It is empty for another cluster's data, if nothing is
     * newer, and if the files cannot be read: that must not end a restore.
     *
     * @param revision what is restored; above that of the backup for a point in time
     */
    public static Optional<String> describe(Target target, Manifest backup, long revision) {
        if (!clusterOf(target).equals(Optional.of(backup.source().clusterId()))) {
            return Optional.empty();
        }
        try (var member = MemberDirectory.open(target.dataDir(), target.walDir(), MemberDirectory.Activity.IDLE)) {
            return describe(Survivors.of(List.of(member)), backup, revision);
        } catch (IOException | CommandFailedException | RuntimeException _) {
            return Optional.empty();
        }
    }

    private static Optional<String> describe(Survivors member, Manifest backup, long revision) throws IOException {
        RaftLog log = member.log();
        BaseLink.Origin origin = member.origin();
        long bump = origin.receipt()
                .map(receipt -> receipt.revisionBump().orElse(0))
                .orElse(0L);
        long start =
                origin.receipt().map(receipt -> receipt.origin().revision()).orElse(0L) + bump;
        Optional<Base> database = member.members().getFirst().database().unchecked();
        if (database.isPresent()) {
            long stored = database.get().file().revision() - (revision < start ? bump : 0);
            return upTo(stored + member.writesAfter(database.get().index()) - revision);
        }
        // A restore may keep the cluster's ID, but it starts the index again.
        long taken = backup.snapshot().bootRevision();
        OptionalLong index = taken > start ? backup.snapshot().consistentIndex() : OptionalLong.empty();
        if (index.isPresent() && index.getAsLong() + 1 < log.first()) {
            return Optional.of(
                    "probably holds newer writes, but its WAL does not go back to this backup to count them");
        }
        if (index.isPresent()
                && (index.getAsLong() <= log.last() || origin.receipt().isEmpty())) {
            return upTo(taken + member.writesAfter(index.getAsLong()) - revision);
        }
        if (log.reach(0) == log.last() && (log.startsEmpty() || origin.receipt().isPresent())) {
            return upTo(Math.max(1, start - (revision < start ? bump : 0)) + member.writesAfter(0) - revision);
        }
        return Optional.of(
                "may hold newer writes; this backup does not tell its place in the WAL, so they are not counted");
    }

    private static Optional<String> upTo(long count) {
        return Optional.of("holds up to " + count + (count == 1 ? " newer write" : " newer writes"))
                .filter(_ -> count > 0);
    }
}
