package dev.rekindle.cli.snapshot;

import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.bbolt.SnapshotCorruptException.Kind;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.localize.datadir.MemberFiles;
import dev.rekindle.localize.datadir.TargetCheck;
import dev.rekindle.localize.datadir.WorkDirectory;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.materialize.RevisionBump;
import dev.rekindle.localize.request.Acceptance;
import dev.rekindle.localize.request.Acceptance.EmptyKeyspace;
import dev.rekindle.localize.request.Content;
import dev.rekindle.localize.request.ExistingData;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.localize.request.MemberPlan;
import dev.rekindle.localize.request.Ownership;
import dev.rekindle.localize.request.RestoreRequest;
import dev.rekindle.localize.request.Target;
import dev.rekindle.localize.restore.Restore;
import dev.rekindle.localize.restore.RestoreResult;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.Salvaged;
import dev.rekindle.salvage.RolledForward;
import dev.rekindle.snapshot.EtcdMinor;
import dev.rekindle.snapshot.TrailerPolicy;
import dev.rekindle.source.BuiltSnapshot;
import dev.rekindle.source.Replay;
import dev.rekindle.source.SelectedSnapshot;
import dev.rekindle.source.TicketSource;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The target and member flags that both restore commands share, named as in etcdutl. */
public final class RestoreFlags {
    private static final String MISSING_HASH_HINT =
            "if this is the db file of a stopped member, which has no trailing SHA-256, pass --skip-hash-check; the member's last writes may exist only in its WAL";
    private static final String DEFAULT_PEER_URL = "http://localhost:2380";

    @Option(names = "--data-dir", paramLabel = "DIR", description = "The member's data directory (default: NAME.etcd).")
    private @Nullable Path dataDir;

    @Option(
            names = "--wal-dir",
            paramLabel = "DIR",
            description = "The member's WAL directory; required if etcd has one (default: inside the data directory).")
    private @Nullable Path walDir;

    @Option(names = "--name", paramLabel = "NAME", description = "The member's name (default: default).")
    private @Nullable String name;

    @Option(
            names = "--initial-cluster",
            paramLabel = "NAME=URL,…",
            description = {
                "All members of the new cluster; required to replace one of several members.",
                "Default: default=" + DEFAULT_PEER_URL
            })
    private @Nullable String initialCluster;

    @Option(
            names = "--initial-advertise-peer-urls",
            paramLabel = "URL,…",
            description = {"This member's peer URLs, as in the initial cluster.", "Default: " + DEFAULT_PEER_URL})
    private @Nullable String advertisePeerUrls;

    @Option(
            names = "--initial-cluster-token",
            paramLabel = "TOKEN",
            description = "A new token gives the cluster and its members new IDs (default: etcd-cluster).")
    private @Nullable String clusterToken;

    @Option(
            names = "--bump-revision",
            paramLabel = "N",
            description =
                    "Increase the revision by N, past any revision that clients have seen; requires --mark-compacted.")
    private long bumpRevision;

    @Option(
            names = "--mark-compacted",
            description = "Mark all history as compacted, so that watchers start over; requires --bump-revision.")
    private boolean markCompacted;

    @Option(
            names = "--existing-data",
            paramLabel = "refuse|archive",
            description = "What to do with existing member data: refuse (default), or archive it in DIR/.rekindle.")
    private @Nullable ExistingData existingData;

    @Option(
            names = "--target-version",
            paramLabel = "X.Y",
            description = "The etcd version that will use the data. Snapshots from a newer version are refused.")
    private @Nullable String targetVersion;

    @Option(
            names = "--allow-empty",
            description = "Allow a snapshot to which no key was ever written, which is usually a mistake.")
    private boolean allowEmpty;

    @Mixin
    private final PasswordResetOptions password = new PasswordResetOptions();

    @Option(
            names = "--restore-id",
            paramLabel = "ID",
            description =
                    "ID of this restore. If the member was already restored with this ID, exit with 0 and change nothing.")
    private @Nullable String restoreId;

    /** Selects a snapshot, the same one at each call. */
    public interface SnapshotSupplier {
        SelectedSnapshot get() throws IOException, CommandFailedException, RestoreException;
    }

    /**
     * What is restored.
     *
     * @param source gets the target and its staging directory
     * @param shown the warnings that the user has seen already
     * @param own present if the snapshot is built from the target's member
     */
    private record Input(
            BiFunction<Target, Path, SnapshotSource> source,
            Expectations expectations,
            TrailerPolicy trailer,
            List<String> shown,
            DroppedWrites dropped,
            Optional<RollForwardSource> own) {}

    /**
     * Runs the restore and prints the result.
     *
     * @param manifest which the snapshot must match
     * @param trailer whether the trailing SHA-256 is required
     */
    void restore(Console console, SnapshotSource from, Optional<Manifest> manifest, TrailerPolicy trailer)
            throws Exception {
        Expectations expectations =
                manifest.isPresent() ? TicketSource.expectations(manifest.get()) : Expectations.NONE;
        Optional<Salvaged> salvaged = manifest.flatMap(Manifest::salvage);
        salvaged.map(Salvaged::notice).ifPresent(console::note);
        List<String> shown = salvaged.flatMap(Salvaged::warning).stream().toList();
        DroppedWrites dropped = manifest.map(DroppedWrites::of).orElse(DroppedWrites.UNKNOWN);
        run(console, new Input((_, _) -> from, expectations, trailer, shown, dropped, Optional.empty()));
    }

    /** Restores what a source has selected, and prints the result. */
    public void restore(Console console, SelectedSnapshot snapshot) throws Exception {
        Optional<SnapshotSource> stream = snapshot.stream();
        if (stream.isEmpty()) {
            buildAndRestore(console, () -> snapshot);
            return;
        }
        run(
                console,
                new Input(
                        (_, _) -> stream.get(),
                        snapshot.expectations(),
                        TrailerPolicy.REQUIRED,
                        snapshot.warnings(),
                        DroppedWrites.of(() -> snapshot),
                        Optional.empty()));
    }

    /** Builds a snapshot, restores it and prints the result. It selects only if there is work to do. */
    public void buildAndRestore(Console console, SnapshotSupplier selection) throws Exception {
        build(console, _ -> file -> selection.get().build(file), DroppedWrites.of(selection), Optional.empty());
    }

    /** Restores what the target's own member gives, and prints the result. */
    public void rollForward(Console console, RollForwardSource own) throws Exception {
        if (existingData == ExistingData.REFUSE) {
            throw ErrorReport.usage("--roll-forward archives the existing data", "omit --existing-data")
                    .asException();
        }
        String memberFlags = asTyped();
        MemberPlan member = member(new RestoreSettings(console.environment()));
        if (member.identify().members().size() > 1) {
            String directory = ShellWord.quote(dataDir == null ? member.name() + ".etcd" : dataDir.toString());
            throw own.refusalOfSeveral(directory + flag("--wal-dir", walDir), memberFlags);
        }
        existingData = ExistingData.ARCHIVE;
        build(
                console,
                target -> file -> own.build(console, target, memberFlags, file),
                DroppedWrites.UNKNOWN,
                Optional.of(own));
    }

    /** Returns these flags for another command, each after a space, without {@code --existing-data}. */
    private String asTyped() {
        return flag("--data-dir", dataDir)
                + flag("--wal-dir", walDir)
                + flag("--name", name)
                + flag("--initial-cluster", initialCluster)
                + flag("--initial-advertise-peer-urls", advertisePeerUrls)
                + flag("--initial-cluster-token", clusterToken)
                + (markCompacted ? flag("--bump-revision", bumpRevision) + " --mark-compacted" : "")
                + flag("--target-version", targetVersion)
                + (allowEmpty ? " --allow-empty" : "")
                + password.asTyped()
                + flag("--restore-id", restoreId);
    }

    static String flag(String name, @Nullable Object value) {
        return value == null ? "" : " " + name + " " + ShellWord.quote(value.toString());
    }

    private void build(
            Console console, Function<Target, Replay> replay, DroppedWrites dropped, Optional<RollForwardSource> own)
            throws Exception {
        OptionalLong bump = bump();
        run(
                console,
                new Input(
                        (target, staging) -> new ReplaySource(replay.apply(target), staging, bump),
                        Expectations.NONE,
                        TrailerPolicy.REQUIRED,
                        List.of(),
                        dropped,
                        own));
    }

    private void run(Console console, Input input) throws Exception {
        var settings = new RestoreSettings(console.environment());
        MemberPlan member = member(settings);
        Path directory = Path.of(settings.add("data-dir", dataDir, member.name() + ".etcd"));
        settings.add("wal-dir", walDir, directory.resolve("member/wal"));
        ExistingData existing = existingData == null ? ExistingData.REFUSE : existingData;
        Target target = Target.of(directory, Optional.ofNullable(walDir), existing, new Ownership.Inherited());
        String token = restoreId == null ? freshToken() : restoreId;
        SnapshotSource from = input.source().apply(target, new WorkDirectory(target.dataDir()).staging(token));
        RestoreRequest request = RestoreRequest.of(
                token,
                target,
                new Content.FromSnapshot(
                        from,
                        member,
                        acceptance(input.expectations(), input.trailer()),
                        bump(),
                        password.reset(member, console)));
        var warnings = new ArrayList<>(input.shown());
        Consumer<String> warn = warning -> {
            warnings.add(warning);
            console.note("warning: " + warning);
        };
        var disk = new PosixDisk();
        var old = new MemberFiles(target.dataDir(), disk);
        var membership = new MembershipCheck(member.identify(), settings, warn);
        var check = new TargetCheck() {
            @Override
            public void run() throws RestoreException, IOException {
                settings.warnings().forEach(warn);
                new DirectoryCheck(target, old, settings, warn).run();
                membership.compareWith(old, target.walDir().orElse(old.defaultWalDir()));
                input.dropped()
                        .in(target)
                        .ifPresent(newer -> warn.accept("the old member " + newer
                                + ". They stay in its archive, which rekindle salvage reads; rekindle restore"
                                + " --roll-forward would have kept them"));
            }

            @Override
            public void staged(Path database) throws IOException {
                if (input.own().isPresent()) {
                    input.own().get().requireUnchanged();
                }
            }
        };
        RestoreResult result;
        try (var progress = new RestoreProgress(console, from.describe())) {
            result = Restore.run(request, disk, progress, check);
        } catch (SnapshotCorruptException e) {
            ErrorReport error = ErrorReports.ofSnapshot(from.describe(), e);
            throw (e.kind() == Kind.TRAILER_MISSING ? error.withNext(MISSING_HASH_HINT) : error).asException();
        } catch (RestoreException e) {
            throw withFlagHints(e, () -> input.dropped().in(target)).asException();
        } catch (LogException e) {
            throw ErrorReports.of(e).asException();
        } catch (IOException e) {
            if (e.getCause() instanceof CommandFailedException carried) {
                throw carried;
            }
            throw ErrorReports.of(e)
                    .during("restoring " + from.describe() + " to " + directory)
                    .asException();
        }
        if (result instanceof RestoreResult.Restored restored) {
            membership.compareWith(restored.report().members());
            DirectoryCheck.walOwnerWarning(target).ifPresent(warn);
        }
        Optional<BuiltSnapshot> built = from instanceof ReplaySource replayed ? replayed.built() : Optional.empty();
        built.ifPresent(snapshot -> warnings.addAll(snapshot.warnings()));
        Optional<RolledForward> own = input.own().flatMap(RollForwardSource::built);
        console.result(new RestoreOutput(
                result, target, member.identify(), bump(), warnings, built.filter(_ -> own.isEmpty()), own));
    }

    private Acceptance acceptance(Expectations expectations, TrailerPolicy trailer) throws UsageException {
        Optional<EtcdMinor> limit = Optional.empty();
        if (targetVersion != null) {
            limit = EtcdMinor.parse(targetVersion);
            if (limit.isEmpty()) {
                throw new UsageException("--target-version is not of the form 3.6 or 3.6.4");
            }
        }
        return new Acceptance(expectations, trailer, allowEmpty ? EmptyKeyspace.ALLOWED : EmptyKeyspace.REFUSED, limit);
    }

    private MemberPlan member(RestoreSettings settings) {
        return new MemberPlan(
                settings.add("name", name, "default"),
                settings.add("initial-cluster", initialCluster, "default=" + DEFAULT_PEER_URL),
                settings.add("initial-advertise-peer-urls", advertisePeerUrls, DEFAULT_PEER_URL),
                settings.add("initial-cluster-token", clusterToken, "etcd-cluster"));
    }

    private OptionalLong bump() throws CommandFailedException {
        if (bumpRevision < 0 || bumpRevision > RevisionBump.MAX_BUMP) {
            throw ErrorReport.usage(
                            "--bump-revision " + bumpRevision + " must be between 0 and " + RevisionBump.MAX_BUMP,
                            "use 1000000000, which covers years of writes")
                    .asException();
        }
        if ((bumpRevision > 0) != markCompacted) {
            throw ErrorReport.usage(
                            "--bump-revision and --mark-compacted must be used together",
                            "pass both or neither: without the compaction, watchers do not notice that history was lost")
                    .asException();
        }
        return bumpRevision == 0 ? OptionalLong.empty() : OptionalLong.of(bumpRevision);
    }

    /** Replaces the engine's hints, which refer to ticket fields, with hints about flags. */
    private static ErrorReport withFlagHints(RestoreException e, Supplier<Optional<String>> dropped) {
        ErrorReport error = ErrorReports.of(e);
        if (e.reason() == Reason.TARGET_NOT_EMPTY
                && String.valueOf(e.getMessage()).contains("set existing-data")) {
            return error.firstSentence()
                    .withNext(dropped.get()
                                    .map(newer ->
                                            "it " + newer + ". To keep them, use rekindle restore --roll-forward. Or ")
                                    .orElse("")
                            + "choose another --data-dir, or archive the old data with --existing-data archive");
        }
        return e.reason() == Reason.EMPTY_KEYSPACE
                ? error.withNext("the restored cluster would look healthy but be empty; if that is what you"
                        + " want, pass --allow-empty")
                : error;
    }

    private static String freshToken() {
        var random = ThreadLocalRandom.current();
        return "cli-" + HexFormat.of().toHexDigits(random.nextLong());
    }
}
