package dev.rekindle.cli.drill;

import dev.rekindle.cli.snapshot.Pipes;
import dev.rekindle.cli.store.NodeRootOption;
import dev.rekindle.cli.store.StoreArgument;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Format;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.text.UserInput;
import dev.rekindle.drill.Drill;
import dev.rekindle.drill.DrillCluster;
import dev.rekindle.drill.DrillOptions;
import dev.rekindle.drill.DrillScenario;
import dev.rekindle.drill.JunitReport;
import dev.rekindle.drill.LocalScenario;
import dev.rekindle.drill.StoreScenario;
import dev.rekindle.drill.UserSnapshot;
import dev.rekindle.drill.UserSnapshotScenario;
import dev.rekindle.drill.check.DrillReport;
import dev.rekindle.drill.check.HtmlReport;
import dev.rekindle.etcd.Login;
import dev.rekindle.localize.decode.UnpackedSource;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.localize.source.FileSource;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.node.NodeHistory;
import dev.rekindle.node.controlplane.NodePrograms;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.repository.manifest.Salvaged;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.snapshot.packed.UnpackedStream;
import dev.rekindle.source.BuildDirectory;
import dev.rekindle.source.Place;
import dev.rekindle.source.Replay;
import dev.rekindle.source.ScratchSpace;
import dev.rekindle.source.SelectedSnapshot;
import dev.rekindle.source.Source;
import dev.rekindle.source.TicketSource;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.flags.OtherToolFlags;
import dev.rekindle.source.flags.PlaceFlags;
import dev.rekindle.source.flags.PointFlags;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rekindle drill}. */
@Command(
        name = "drill",
        header = "Tests a full backup and restore on a temporary etcd, or tests a backup of yours.",
        description = {
            "Without --from, the drill fills a temporary etcd, backs it up, kills it, restores it, and verifies every key, HashKV and a write."
                    + " It then repeats this with the restored etcd, and restores to the second before a mass deletion."
                    + " With --store, it backs up to your store and restores directly from there. It writes only to its own"
                    + " rekindle-drill-… directory and deletes exactly the objects it wrote, even if it fails or is"
                    + " interrupted. It needs delete permission there.",
            "With --from or --recovery-file, the drill restores your snapshot or backup to a temporary etcd and compares every key. It does not write to the store."
                    + " In a directory it selects as restore does: the newest backup, or what --before, --at or --at-revision names."
                    + " On a control plane's backup it also starts an API server, which reads the Secrets and calls no webhook.",
            "In both modes it also checks that damaged and wrong snapshots are refused. Exits with 0 if every check passed,"
                    + " 20 if a check failed, 30 if the store is not suitable, and 10 if a problem with the machine, the"
                    + " network or the store prevented a check."
        },
        footer = {
            "  rekindle drill --etcd /usr/local/bin",
            "  rekindle drill --store s3://backups/drills/",
            "  rekindle drill --from backup.db --report report --junit drill.xml",
            "  rekindle drill --from s3://backups/prod/nightly-20261126T020000Z.db",
            "  rekindle drill --from gs://backups/prod/ --verify-key backup.pub",
            "  rekindle drill --keys 100000 -o json"
        })
public final class DrillCommand implements Subcommand {
    private static final int MIN_KEYS = 100;
    private static final long SEED = 20_170_131;

    @Option(
            names = "--etcd",
            paramLabel = "DIR",
            description =
                    "Directory that contains the etcd binary (default: search the PATH, then this node's static pods).")
    private Optional<Path> etcd = Optional.empty();

    @Option(
            names = "--kube-apiserver",
            paramLabel = "FILE",
            description = "The API server to start on a control plane's backup (default: that of this node).")
    private Optional<Path> apiServer = Optional.empty();

    @Mixin
    private final CheckOptions expected = new CheckOptions();

    @Option(
            names = "--keys",
            paramLabel = "N",
            defaultValue = "2000",
            description = "Number of keys to write (default: ${DEFAULT-VALUE}).")
    private int keys;

    @Option(
            names = "--store",
            paramLabel = "URL",
            description =
                    "Back up to and restore from this store: s3://…, gs://… or file:///…. The drill deletes its objects afterwards.")
    private Optional<String> store = Optional.empty();

    @Mixin
    private final PlaceFlags place = new PlaceFlags();

    @Mixin
    private final PointFlags point = new PointFlags();

    @Mixin
    private final OtherToolFlags others = new OtherToolFlags();

    @Mixin
    private final NodeRootOption node = new NodeRootOption();

    @Option(
            names = "--user",
            paramLabel = "USER[:PASSWORD]",
            description =
                    "With --from: the etcd user, if the snapshot has authentication enabled. If you omit the password, it is read from"
                            + " ETCDCTL_PASSWORD or prompted for.")
    private Optional<String> user = Optional.empty();

    @Option(names = "--report", paramLabel = "DIR", description = "Write report.html into this directory.")
    private Optional<Path> reportDir = Optional.empty();

    @Option(names = "--junit", paramLabel = "FILE", description = "Write JUnit XML for a CI system.")
    private Optional<Path> junit = Optional.empty();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "Working directory; the drill deletes its files afterwards (default: the temporary directory, or /var/tmp if that is in memory).")
    private Optional<Path> work = Optional.empty();

    private final String version;

    /** @param version the tool version to record in manifests */
    public DrillCommand(String version) {
        this.version = version;
    }

    @Override
    public InterruptBehavior interruptBehavior() {
        return InterruptBehavior.CLEAN_UP;
    }

    @Override
    public void run(Console console) throws Exception {
        Selector selector = point.selector(console);
        validateOptions(selector);
        var options = new DrillOptions(
                hasSource() ? login(console) : Optional.empty(),
                expected.checks(hasSource(), "--from"),
                apiServer.map(Path::toAbsolutePath),
                node.root(console),
                false);
        ScratchSpace space = work.isPresent() ? new ScratchSpace(work.get(), console) : ScratchSpace.of(work, console);
        DrillReport report;
        try (BuildDirectory scratch = space.newDirectory()) {
            // A scenario deletes its directory, which must not take the lock with it.
            report = drill(
                    selector, options, Files.createDirectory(scratch.path().resolve("drill")), console);
        }
        write(report);
        console.result(new DrillOutput(report, reportDir.map(path -> path.resolve("report.html"))));
        if (report.exitCode() != ExitCode.DONE) {
            throw new ErrorReport(report.exitCode(), "NotProved", "the drill failed", "", "", "see the failed step")
                    .asException();
        }
    }

    private DrillReport drill(Selector selector, DrillOptions options, Path dir, Console console) throws Exception {
        Path binary = binary(console, dir);
        if (!hasSource()) {
            var workload = new DrillCluster.WorkloadSpec(keys, SEED);
            return runAndClose(
                    store.isPresent()
                            ? new StoreScenario(
                                    StoreArgument.parse(store.get()), binary, dir, workload, version, console)
                            : new LocalScenario(binary, dir, workload, version),
                    console);
        }
        Optional<UserSnapshot> file = isSelecting(selector) ? Optional.empty() : pipeOrFile(dir, console);
        if (file.isPresent()) {
            return runAndClose(new UserSnapshotScenario(binary, file.get(), dir, options, version), console);
        }
        try (var source = new Source(place.place("--store", Optional.empty()), console)) {
            UserSnapshot snapshot = select(source, selector, options.node(), dir);
            return runAndClose(new UserSnapshotScenario(binary, snapshot, dir, options, version), console);
        }
    }

    private static DrillReport runAndClose(DrillScenario scenario, Console console) throws InterruptedException {
        try (scenario) {
            if (console.format() != Format.TEXT) {
                return Drill.run(
                        scenario, InstantSource.system(), step -> console.note(step.verdict() + ": " + step.claim()));
            }
            var printer = new ProgressPrinter(console.writer());
            printer.printHeader(scenario.subject());
            return Drill.run(scenario, InstantSource.system(), printer::printStep);
        }
    }

    /** Takes a local snapshot that is no backup of a store. The first step opens a plain file, so a missing one has a report too. */
    private Optional<UserSnapshot> pipeOrFile(Path dir, Console console) throws Exception {
        Path file =
                place.from().filter(name -> !Place.isUrl(name)).map(Path::of).orElse(null);
        if (file == null || Files.isDirectory(file) || others.increments().replayed()) {
            return Optional.empty();
        }
        if (Pipes.isInput(file)) {
            SnapshotSource pipe = Pipes.source(file, console);
            return Optional.of(
                    UserSnapshot.ofFile(pipe.describe(), copy(UnpackedSource.of(pipe), dir), Expectations.NONE));
        }
        Path manifest = file.resolveSibling(file.getFileName() + ".manifest.json");
        Expectations recorded = Expectations.NONE;
        Optional<Salvaged> salvage = Optional.empty();
        if (Files.exists(manifest, LinkOption.NOFOLLOW_LINKS)) {
            console.note("note: the snapshot must match " + manifest + ", which was found next to it");
            Manifest found = ManifestJson.read(manifest);
            recorded = TicketSource.expectations(found);
            salvage = found.salvage();
        } else if (Source.isEncrypted(file) || (Files.exists(file) && Source.hasManifest(file))) {
            return Optional.empty();
        }
        boolean packed = Files.isRegularFile(file) && !UnpackedStream.isPlain(file);
        UserSnapshot snapshot = UserSnapshot.ofFile(
                String.valueOf(file.getFileName()),
                packed ? copy(UnpackedSource.of(new FileSource(file)), dir) : file,
                recorded);
        salvage.map(Salvaged::notice).ifPresent(console::note);
        salvage.flatMap(Salvaged::warning).ifPresent(snapshot::warn);
        try {
            others.increments().requireNone(file);
        } catch (CommandFailedException e) {
            // Unlike a restore, a drill loses nothing without them.
            String warning = e.error().message() + "; pass --replay-increments to drill them too";
            console.note("warning: " + warning);
            snapshot.warn(warning);
        }
        return Optional.of(snapshot);
    }

    private UserSnapshot select(Source source, Selector selector, NodeRoot root, Path dir) throws Exception {
        if (others.selectsBackup(source)) {
            Callable<SelectedSnapshot> lookup = () -> {
                source.repository().knowing(NodeHistory.read(root));
                return source.select(selector, Set.of());
            };
            return UserSnapshot.ofBackup(source, selector, lookup, dir);
        }
        SelectedSnapshot selected = others.select(source, selector);
        Optional<SnapshotSource> stream = selected.stream();
        if (stream.isEmpty()) {
            Path built = dir.resolve("copy.db");
            return UserSnapshot.ofFile("built from " + selected.build(built).summary(), built, Expectations.NONE);
        }
        return UserSnapshot.ofFile(selected.describe(), copy(stream.get(), dir), Expectations.NONE);
    }

    private static Path copy(SnapshotSource source, Path dir) throws Exception {
        Path copy = dir.resolve("copy.db");
        Replay.download(source, copy);
        return copy;
    }

    private boolean hasSource() {
        return place.from().isPresent() || place.keys().recoveryFile().isPresent();
    }

    /** Returns whether a key or a point is given. */
    private boolean isSelecting(Selector selector) {
        return !place.keys().asTyped().isEmpty() || !selector.equals(Selector.LATEST);
    }

    private void validateOptions(Selector selector) throws CommandFailedException {
        if (keys < MIN_KEYS) {
            throw ErrorReport.usage("--keys " + keys + " is too few for a drill", "use at least " + MIN_KEYS)
                    .asException();
        }
        if (store.isPresent() && hasSource()) {
            throw ErrorReport.usage(
                            "--store and " + (place.from().isPresent() ? "--from" : "--recovery-file")
                                    + " are mutually exclusive",
                            "use --store to test with a temporary etcd, or --from to test an existing backup")
                    .asException();
        }
        if (!hasSource() && isSelecting(selector)) {
            throw ErrorReport.usage(
                            "--verify-key, --decrypt-key, --before, --at and --at-revision only apply to a backup in a store",
                            "pass its URL with --from, such as s3://bucket/path/")
                    .asException();
        }
    }

    private Optional<Login> login(Console console) {
        return user.map(text -> text.contains(":")
                ? Login.parse(text)
                : new Login(
                        text,
                        Optional.ofNullable(console.environment().get("ETCDCTL_PASSWORD"))
                                .map(UserInput::withoutLineEnd)
                                .or(() -> console.promptPassword("Password for " + text))
                                .orElse("")));
    }

    private Path binary(Console console, Path dir) throws Exception {
        if (etcd.isPresent()) {
            Path binary = etcd.get().resolve("etcd");
            if (!Files.isExecutable(binary)) {
                throw ErrorReport.usage(
                                "--etcd " + etcd.get() + ": no etcd binary found",
                                "pass the directory that contains the etcd binary")
                        .asException();
            }
            return binary.toAbsolutePath();
        }
        String path = console.environment().getOrDefault("PATH", "");
        Optional<Path> found = Arrays.stream(path.split(File.pathSeparator))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> Path.of(entry, "etcd"))
                .filter(Files::isExecutable)
                .findFirst();
        return (found.isPresent() ? found : new NodePrograms(node.root(console)).copy(StaticPod.ETCD, dir))
                .orElseThrow(() -> ErrorReport.usage("no etcd on the PATH", "pass its directory with --etcd")
                        .asException());
    }

    private void write(DrillReport report) throws IOException {
        if (reportDir.isPresent()) {
            HtmlReport.write(report, Files.createDirectories(reportDir.get()).resolve("report.html"));
        }
        if (junit.isPresent()) {
            JunitReport.write(report, junit.get());
        }
    }
}
