package dev.rekindle.salvage;

import com.google.protobuf.ByteString;
import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.repository.replay.ReplayResult;
import dev.rekindle.repository.replay.SnapshotBuilder;
import dev.rekindle.salvage.apply.Applier;
import dev.rekindle.salvage.apply.Proposal;
import dev.rekindle.salvage.apply.Request;
import dev.rekindle.salvage.base.Base;
import dev.rekindle.salvage.base.BaseLink;
import dev.rekindle.salvage.wal.RaftEntry;
import dev.rekindle.salvage.wal.RaftLog;
import dev.rekindle.snapshot.AlarmType;
import dev.rekindle.source.Replay;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies the log to one base, and notes each doubt. It never crosses a hole. */
final class RollForward {
    private static final int MAX_NAMED_KEYS = 1000;

    private final Base base;
    private final Survivors survivors;
    private final RaftLog log;
    private final Applier applier;
    private final Optional<RowSpool> spool;
    private final Map<Outcome.Doubt.Kind, Outcome.Doubt> doubts = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();
    private Optional<DatabaseComparison> comparison = Optional.empty();
    private long index;

    /** The leases that the first request which has changed keys needed. */
    private Set<Long> firstLeases = Set.of();

    /** Reads the base's rows. The caller closes base and spool. */
    RollForward(Base base, Survivors survivors, Optional<RowSpool> spool) throws IOException {
        this.base = base;
        this.survivors = survivors;
        this.log = survivors.log();
        this.spool = spool;
        this.index = base.index();
        this.applier = new Applier(base.file(), index, log, log.reach(index));
        if (base.kind() == Base.Kind.RESTORED) {
            applier.clearAlarms();
        }
    }

    /**
     * Returns whether the entry at the base's index still has work to do. Then the base is of another history, or its index is
     * wrong, as it can be in etcd 3.5.0 to 3.5.2.
     */
    boolean lacksOwnLastEntry() throws IOException {
        if (!log.has(index)) {
            return false;
        }
        Proposal last = Proposal.of(log.entry(index));
        return last.request().mayWrite() && applier.apply(index, last).changes().isPresent();
    }

    /** @param witness a member's db that the result is compared with */
    Outcome run(BaseLink link, OptionalLong atRevision, Optional<Base> witness) throws IOException {
        Optional<String> ofKind = doubtOfKind();
        link.doubt().or(() -> ofKind).ifPresent(text -> doubt(Outcome.Doubt.Kind.BASE, 0, text));
        if (witness.isPresent()) {
            comparison = Optional.of(new DatabaseComparison(witness.get(), base));
        }
        long limit = atRevision.orElse(Long.MAX_VALUE);
        Optional<String> stop = Optional.empty();
        for (long last = log.reach(index); stop.isEmpty() && index < last && applier.revision() < limit; ) {
            stop = applyNext();
        }
        if (stop.isEmpty() && applier.revision() < limit) {
            stop = missingEnd();
            noteOtherVoters();
        }
        comparison.flatMap(DatabaseComparison::difference).ifPresent(notes::add);
        comparison.flatMap(DatabaseComparison::doubt).ifPresent(doubt -> doubts.put(doubt.kind(), doubt));
        Stream.of(AlarmType.NOSPACE, AlarmType.CORRUPT)
                .filter(applier::has)
                .forEach(alarm -> notes.add("the alarm " + alarm + " is cleared"
                        + (alarm == AlarmType.NOSPACE ? ", and the history is compacted" : "")));
        return new Outcome(
                base.kind(),
                base.name(),
                base.file().revision(),
                applier.revision(),
                index,
                List.copyOf(doubts.values()),
                stop.isPresent() ? Optional.of(describe(stop.get())) : Optional.empty(),
                notes);
    }

    private Optional<String> doubtOfKind() throws IOException {
        BboltFile file = base.file().bbolt();
        boolean hasChecksum =
                base.manifest().isPresent() || file.size() % file.meta().pageSize() != 0;
        return switch (base.kind()) {
            case EMPTY -> Optional.empty();
            // A receipt does not tell.
            case RESTORED ->
                base.file().auth().users().isEmpty()
                        ? Optional.empty()
                        : Optional.of("the restore of " + base.name() + " may have set a password, which is then lost");
            case BACKUP, DATABASE ->
                Optional.of(base.name() + " has no checksums, so lost or changed rows in it can go unnoticed")
                        .filter(_ -> base.kind() == Base.Kind.DATABASE || !hasChecksum);
            case CARVED ->
                Optional.of("the rows are carved from a damaged db, so keys may be missing, old or revived,"
                        + " and users and roles may be old or gone");
        };
    }

    /** Returns why the next entry cannot be applied. */
    private Optional<String> applyNext() throws IOException {
        if (applier.version().compareTo(Applier.NEWEST) > 0) {
            return Optional.of("the entries after " + index + " are of etcd " + applier.version()
                    + ", and this Rekindle knows etcd up to " + Applier.NEWEST);
        }
        RaftEntry entry = log.entry(index + 1);
        Proposal proposal = Proposal.of(entry);
        if (proposal.request() instanceof Request.Unknown(String what)) {
            return Optional.of("entry " + entry.index() + " is " + what + ", which this Rekindle does not know");
        }
        long before = applier.revision();
        checkCommitted(entry, proposal.request());
        checkRepeated(entry, proposal.request());
        Optional<String> surprise = surprise(entry, proposal.request());
        Applier.Result result = applier.apply(++index, proposal);
        surprise.or(result::dispute)
                .ifPresent(text -> doubt(Outcome.Doubt.Kind.REQUEST, before, "entry " + index + " is " + text));
        if (result.changes().isPresent()) {
            if (before == base.file().revision()) {
                firstLeases = proposal.request()
                        .flatten()
                        .flatMap(each -> each instanceof Request.Put put ? Stream.of(put.lease()) : Stream.of())
                        .collect(Collectors.toSet());
            }
            if (spool.isPresent()) {
                spool.get().add(result.changes().get());
            }
        }
        if (comparison.isPresent()) {
            comparison.get().accept(index, result.changes());
        }
        return Optional.empty();
    }

    private void checkCommitted(RaftEntry entry, Request request) {
        if (entry.index() <= log.committed()
                || request instanceof Request.Harmless
                || doubts.containsKey(Outcome.Doubt.Kind.UNCOMMITTED)) {
            return;
        }
        List<Long> voters = applier.members().voters();
        boolean isAlone = voters.size() == 1 && survivors.origin().memberIds().containsAll(voters);
        if (!isAlone && !voters.isEmpty() && !survivors.areMajorityOf(voters)) {
            doubt(
                    Outcome.Doubt.Kind.UNCOMMITTED,
                    applier.revision(),
                    "the entries from " + entry.index() + " on may never have been committed; the whole WALs of "
                            + (voters.size() / 2 + 1) + " of the " + voters.size() + " voters would tell");
        }
    }

    /** Returns what shows that etcd's state before this entry may not be the one that was rolled forward. */
    private Optional<String> surprise(RaftEntry entry, Request request) {
        if (log.wasReplaced(entry.index())
                && (entry.changesMembers() || applier.members().voters().size() == 1)) {
            return Optional.of(
                    "in the place of one that --force-new-cluster has dropped, and that the db may have had");
        }
        if (base.kind() == Base.Kind.EMPTY) {
            return Optional.of("about a later revision, so this etcd may not have started empty")
                    .filter(_ -> applier.isAhead(request));
        }
        return Optional.empty();
    }

    /**
     * etcd 3.4 stores its index only with a change of keys, so a base may also have the next few entries. A write that
     * they have made possible was refused, and would now succeed. That concerns everything after the base.
     */
    private void checkRepeated(RaftEntry entry, Request request) {
        boolean mayMatter =
                request instanceof Request.Grant grant ? firstLeases.contains(grant.lease()) : index > base.index();
        if (base.kind() != Base.Kind.EMPTY && base.term() == 0 && mayMatter && applier.isRepeated(request)) {
            doubt(
                    Outcome.Doubt.Kind.BASE,
                    base.file().revision(),
                    "entry " + entry.index()
                            + " is perhaps in the base already, and requests before it may then have failed");
        }
    }

    private Optional<String> missingEnd() {
        if (index < log.last() || index < log.committed()) {
            return Optional.of("entry " + (index + 1) + " is damaged or missing"
                    + (survivors.members().size() > 1 ? " in each WAL" : " in the WAL"));
        }
        if (survivors.members().stream().allMatch(each -> each.wal().fileCount() == 0)) {
            return Optional.of("there is no WAL, so the last writes may be missing");
        }
        if (index < survivors.end()) {
            return Optional.of("the WAL ends at entry " + index + ", although etcd has applied later ones");
        }
        return survivors.areMajorityOf(applier.members().voters())
                        || survivors.members().stream().allMatch(MemberDirectory::isEndIntact)
                ? Optional.empty()
                : Optional.of("the end of a WAL is damaged or lost, so the last writes may be missing");
    }

    private void noteOtherVoters() {
        List<Long> voters = applier.members().voters();
        if (voters.size() > 1 && !survivors.areMajorityOf(voters)) {
            notes.add("other members may have later writes; the whole WALs of " + (voters.size() / 2 + 1) + " of the "
                    + voters.size() + " voters have every acknowledged one");
        } else if (voters.size() == 1
                && !survivors.origin().memberIds().isEmpty()
                && !survivors.origin().memberIds().containsAll(voters)) {
            notes.add("the only voter may have later writes, and its WAL is not among these");
        }
    }

    private Outcome.Stop describe(String cause) throws IOException {
        var keys = new LinkedHashSet<ByteString>();
        for (var later = log.indexesAfter(index).iterator(); later.hasNext() && keys.size() < MAX_NAMED_KEYS; ) {
            Proposal.of(log.entry(later.nextLong())).request().flatten().forEach(request -> {
                switch (request) {
                    case Request.Put put ->
                        keys.add(ByteString.copyFrom(put.key().toByteArray()));
                    case Request.Delete delete ->
                        keys.add(ByteString.copyFrom(delete.range().begin().toByteArray()));
                    default -> {}
                }
            });
        }
        return new Outcome.Stop(cause, Math.max(0, survivors.end() - index), List.copyOf(keys));
    }

    private void doubt(Outcome.Doubt.Kind kind, long afterRevision, String text) {
        doubts.putIfAbsent(kind, new Outcome.Doubt(kind, afterRevision, text));
    }

    Applier applier() {
        return applier;
    }

    /** Returns how the member's db differs, unless this result may be the one that is wrong. */
    Optional<String> difference() {
        return comparison
                .filter(_ ->
                        !doubts.containsKey(Outcome.Doubt.Kind.BASE) && !doubts.containsKey(Outcome.Doubt.Kind.REQUEST))
                .flatMap(DatabaseComparison::difference);
    }

    RowSpool spool() {
        return spool.orElseThrow(() -> new IllegalStateException("the changes were not kept"));
    }

    /** Writes and verifies the snapshot. It keeps etcd's history, unless that has filled the quota. */
    ReplayResult write(Path file) throws IOException, CommandFailedException {
        Replay.requireRoom(file, base.file().bbolt().size() + spool().bytes() + spool().bytes() / 4);
        long revision = applier.revision();
        var target = new SnapshotBuilder.Target(
                revision,
                applier.has(AlarmType.NOSPACE) ? Math.max(applier.compaction(), revision - 1) : applier.compaction(),
                applier.buckets(index, log.term(index).orElse(base.term())));
        return SnapshotBuilder.build(base.file(), spool(), target, file);
    }
}
