package dev.rekindle.salvage;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.repository.log.LoggedRevision;
import dev.rekindle.repository.replay.ReplayResult;
import dev.rekindle.salvage.apply.Applier;
import dev.rekindle.salvage.base.Base;
import dev.rekindle.salvage.base.BaseLink;
import dev.rekindle.salvage.base.Carver;
import dev.rekindle.salvage.base.MemberDatabase;
import dev.rekindle.salvage.base.RestoredSnapshot;
import dev.rekindle.salvage.wal.RaftLog;
import dev.rekindle.source.BuildDirectory;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the base with which the log reaches furthest, and builds the snapshot. Among equals it takes a backup, then an empty
 * db, then a member's own. Not thread-safe.
 */
public final class Salvage implements Closeable {
    /** A backup without an index in its manifest has to be read before it can be passed over. */
    private static final int MAX_BACKUPS_READ = 3;

    private static final int MAX_NAMED = 3;

    /** What the caller wants. */
    public enum Purpose {
        /** Only the outcome. No changes are kept. */
        ESTIMATE,
        /** As many changes as can be listed, so the oldest base. */
        LIST,
        /** The snapshot. */
        WRITE,
        /** The snapshot, from carved rows if there is no other base. */
        CARVE
    }

    /** What to salvage. Without {@code atRevision}, it is all of the log. */
    public record Options(Purpose purpose, Backups backups, OptionalLong atRevision, Path scratch) {}

    /** Receives changes, oldest first. */
    public interface Visitor {
        void visit(LoggedRevision revision) throws IOException;
    }

    private record Attempt(RollForward replay, Outcome outcome) {}

    /** The db is what etcd has served, so it is preferred to a result that it contradicts. */
    private static final Comparator<Outcome> QUALITY = Comparator.comparing((Outcome each) -> !each.isContradicted())
            .thenComparing(Outcome::isComplete)
            .thenComparingLong(each -> each.isComplete() ? 0 : each.index())
            .thenComparingLong(Outcome::exactRevision)
            .thenComparing(Outcome::isReplayedExactly);

    private final Survivors survivors;
    private final Options options;
    private final Optional<RestoredSnapshot> restored;
    private final List<Closeable> open = new ArrayList<>();
    private final List<String> passedOver = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private Optional<Attempt> best = Optional.empty();
    private Optional<String> difference = Optional.empty();
    private Optional<String> newerSource = Optional.empty();
    private long exactRevision;

    private Salvage(Survivors survivors, Options options) {
        this.survivors = survivors;
        this.options = options;
        this.restored = RestoredSnapshot.of(survivors.origin());
    }

    /** Rolls the log forward, and writes nothing but scratch files. */
    public static Salvage plan(Survivors survivors, Options options)
            throws IOException, CommandFailedException, InterruptedException {
        var salvage = new Salvage(survivors, options);
        try {
            salvage.choose();
            for (MemberDirectory member : survivors.members()) {
                member.requireUnchanged();
            }
            return salvage;
        } catch (IOException | CommandFailedException | InterruptedException | RuntimeException e) {
            salvage.close();
            throw e;
        }
    }

    private void choose() throws IOException, CommandFailedException, InterruptedException {
        if (options.purpose() == Purpose.LIST) {
            tryEmpty();
            tryBackups();
        } else {
            tryBackups();
            tryEmpty();
        }
        tryDatabases();
        if (best.isEmpty() && options.purpose() == Purpose.CARVE) {
            carve();
        }
        passedOver.stream().limit(MAX_NAMED).forEach(notes::add);
        if (passedOver.size() > MAX_NAMED) {
            notes.add("passed over " + (passedOver.size() - MAX_NAMED) + " more");
        }
        outcome().ifPresent(outcome -> notes.addAll(outcome.notes()));
        if (outcome().filter(each -> each.exactRevision() < exactRevision).isPresent()) {
            difference.ifPresent(notes::add);
            notes.add("an exact result reaches revision " + exactRevision + ": --at-revision " + exactRevision);
        }
        if (options.atRevision().isEmpty() || best.isEmpty()) {
            newerSource =
                    options.backups().newerThan(outcome().map(Outcome::revision).orElse(0L), survivors.origin());
            newerSource.ifPresent(notes::add);
        }
    }

    /** Returns whether a base with this index may give more than the best so far. */
    private boolean isPromising(long index, Base.Kind kind) {
        return outcome()
                .map(have -> have.isContradicted()
                        || (!have.isComplete() && survivors.log().reach(index) > have.index())
                        || (kind == Base.Kind.EMPTY && have.doubtsBase()))
                .orElse(true);
    }

    private void tryBackups() throws IOException, CommandFailedException, InterruptedException {
        var backups = new ArrayList<>(options.backups().newestFirst());
        if (options.purpose() == Purpose.LIST) {
            backups.sort(Comparator.comparingLong(backup -> indexOf(backup).orElse(Long.MAX_VALUE)));
        }
        int read = 0;
        for (Backups.Backup backup : backups) {
            OptionalLong index = indexOf(backup);
            if (read == MAX_BACKUPS_READ
                    || (best.isPresent() && (index.isEmpty() || !isPromising(index.getAsLong(), Base.Kind.BACKUP)))) {
                continue;
            }
            Optional<String> refusal = backup.manifest()
                    .flatMap(manifest -> BaseLink.refusal(manifest, survivors.origin())
                            .or(() -> tooLate(manifest.snapshot().bootRevision())));
            if (refusal.isEmpty()) {
                read++;
                refusal = tryBackup(backup);
            }
            refusal.ifPresent(why -> passOver(backup.name(), why));
        }
        options.backups().unusable().forEach(entry -> passOver(entry.key().value(), entry.explanation()));
    }

    private OptionalLong indexOf(Backups.Backup backup) {
        return backup.manifest()
                .map(manifest -> restored.filter(snapshot -> snapshot.isOf(manifest))
                        .map(snapshot -> OptionalLong.of(snapshot.index()))
                        .orElse(manifest.snapshot().consistentIndex()))
                .orElse(OptionalLong.empty());
    }

    private Optional<String> tryBackup(Backups.Backup backup)
            throws IOException, CommandFailedException, InterruptedException {
        Base base;
        try {
            base = Base.of(Base.Kind.BACKUP, backup.name(), backup.opener().open(), backup.manifest());
        } catch (IOException | CommandFailedException | RestoreException e) {
            // A missing key or a store that does not answer must not lead to a worse base.
            ErrorReport error = ErrorReports.of(e);
            if (error.exitCode() != ExitCode.SNAPSHOT) {
                throw error.asException();
            }
            return Optional.of("it is damaged: " + error.message());
        }
        open.add(base);
        return attempt(restored.isPresent() ? restored.get().from(base).orElse(base) : base);
    }

    private void tryEmpty() throws IOException {
        if (survivors.log().startsEmpty()
                && survivors.origin().receipt().isEmpty()
                && isPromising(0, Base.Kind.EMPTY)) {
            Optional<String> _ = attempt(Base.empty());
        }
    }

    private void tryDatabases() throws IOException {
        for (MemberDatabase database : databases()) {
            if (isPromising(
                    database.unchecked().map(Base::index).orElse(survivors.log().last()), Base.Kind.DATABASE)) {
                Optional<Base> base = database.valid().isPresent() ? database.valid() : database.previous();
                Optional<String> refusal = base.isPresent()
                        ? attempt(base.get())
                        : database.damage().map(what -> "it is damaged: " + what);
                refusal.ifPresent(why -> passOver(database.path().toString(), why));
            }
        }
    }

    /** Returns the members' dbs, newest first. */
    private List<MemberDatabase> databases() {
        return survivors.members().stream()
                .flatMap(member -> member.databases().stream())
                .filter(MemberDatabase::exists)
                .sorted(Comparator.comparingLong(
                        each -> -each.unchecked().map(Base::index).orElse(0L)))
                .toList();
    }

    private void carve() throws IOException {
        var directory = BuildDirectory.create(options.scratch());
        open.add(directory::close);
        List<MemberDatabase> databases = databases();
        for (int i = 0; i < databases.size() && best.isEmpty(); i++) {
            Optional<Base> base = Carver.carve(
                    databases.get(i).path(), survivors.log(), directory.path().resolve("carved-" + i));
            if (base.isPresent()) {
                open.add(base.get());
                attempt(base.get()).ifPresent(why -> passOver(base.get().name(), why));
            }
        }
    }

    /** Rolls a base forward, or returns why it does not fit. */
    private Optional<String> attempt(Base base) throws IOException {
        Optional<String> late = tooLate(base.file().revision());
        if (late.isPresent()) {
            return late;
        }
        try {
            BaseLink link = BaseLink.check(base, survivors.origin());
            if (link.refusal().isPresent()) {
                return link.refusal();
            }
            Optional<RowSpool> spool = options.purpose() == Purpose.ESTIMATE
                    ? Optional.empty()
                    : Optional.of(new RowSpool(options.scratch()));
            spool.ifPresent(open::add);
            var replay = new RollForward(base, survivors, spool);
            if (!link.endsWithLastEntry() && replay.lacksOwnLastEntry()) {
                return Optional.of("it lacks the write of entry " + base.index() + ", which it claims to have");
            }
            Outcome outcome = replay.run(link, options.atRevision(), witness(base));
            difference = difference.or(replay::difference);
            exactRevision = Math.max(exactRevision, outcome.exactRevision());
            if (outcome().map(have -> QUALITY.compare(outcome, have) > 0).orElse(true)) {
                best = Optional.of(new Attempt(replay, outcome));
            }
            return Optional.empty();
        } catch (SnapshotCorruptException | InvalidProtocolBufferException e) {
            return Optional.of("it is damaged: " + e.getMessage());
        }
    }

    private Optional<Base> witness(Base base) throws IOException {
        for (MemberDatabase database : base.kind() == Base.Kind.DATABASE ? List.<MemberDatabase>of() : databases()) {
            if (base.kind() != Base.Kind.CARVED && database.valid().isPresent()) {
                return database.valid();
            }
        }
        return Optional.empty();
    }

    private Optional<String> tooLate(long revision) {
        return Optional.of("it is already at revision " + revision)
                .filter(_ -> revision > options.atRevision().orElse(Long.MAX_VALUE));
    }

    private void passOver(String name, String why) {
        passedOver.add("passed over " + name + ": " + why);
    }

    /** Returns what the best base gives, or empty if there is none. */
    public Optional<Outcome> outcome() {
        return best.map(Attempt::outcome);
    }

    /** Returns the outcome, or fails and says why no base is usable. */
    public Outcome require() throws CommandFailedException {
        if (best.isEmpty()) {
            RaftLog log = survivors.log();
            String wal = log.last() == 0
                    ? "there is no WAL"
                    : log.first() > 1
                            ? "the WAL starts at entry " + log.first()
                            : "the WAL does not start with an empty db";
            throw new ErrorReport(
                            ExitCode.SNAPSHOT,
                            "NothingToSalvage",
                            Stream.concat(
                                            Stream.of("no base is usable: " + wal),
                                            notes.stream().filter(note -> !newerSource.equals(Optional.of(note))))
                                    .collect(Collectors.joining("\n  ")),
                            "",
                            "",
                            newerSource.orElse(adviceWithoutBase()))
                    .asException();
        }
        Outcome outcome = best.get().outcome();
        if (outcome.isComplete() && outcome.revision() < options.atRevision().orElse(0)) {
            throw ErrorReport.usage(
                            "the WAL ends at revision " + outcome.revision(),
                            "omit --at-revision, or pass an earlier one")
                    .asException();
        }
        return outcome;
    }

    private String adviceWithoutBase() {
        if (options.atRevision().isPresent()) {
            return "pass --from with a backup from before revision "
                    + options.atRevision().getAsLong();
        }
        return (options.backups().newestFirst().isEmpty() ? "pass --from with a backup" : "restore a backup as it is")
                + (options.purpose() == Purpose.CARVE || databases().isEmpty()
                        ? ""
                        : ". Without one, rekindle salvage --carve takes what rows the db still has");
    }

    /** Returns what was passed over, what differs, and which other source reaches further. */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** Says which backup or change log reaches further than the result, and how to restore it. */
    Optional<String> newerSource() {
        return newerSource;
    }

    /** Returns how a member's db differs from a base and the log, if it does. */
    Optional<String> difference() {
        return difference;
    }

    /** Returns the state after the last entry that was applied. */
    Optional<Applier> state() {
        return best.map(attempt -> attempt.replay().applier());
    }

    Survivors survivors() {
        return survivors;
    }

    /** Visits the changes after the base. */
    public void forEachChange(Visitor visitor) throws IOException {
        best.orElseThrow().replay().spool().read(batch -> {
            visitor.visit(batch.revisions().getFirst());
            return true;
        });
    }

    /** Writes and verifies the snapshot, once. The file must not exist. Its highest revision covers what was left out. */
    public ReplayResult write(Path file) throws IOException, CommandFailedException {
        Outcome outcome = require();
        long highest = outcome.revision() + Math.max(0, survivors.end() - outcome.index());
        ReplayResult built = best.orElseThrow().replay().write(file);
        return new ReplayResult(
                built.baseRevision(), built.revision(), highest, built.changes(), 0, 0, built.report(), List.of());
    }

    @Override
    public void close() throws IOException {
        for (Closeable each : open.reversed()) {
            each.close();
        }
    }
}
