package dev.rekindle.cli.drill;

import dev.rekindle.cli.failure.CommandHints;
import dev.rekindle.cli.snapshot.Pipes;
import dev.rekindle.cli.store.DecryptKeyOptions;
import dev.rekindle.cli.store.OtherToolOptions;
import dev.rekindle.cli.store.StoreArgument;
import dev.rekindle.cli.store.TrustOptions;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Format;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.text.UserInput;
import dev.rekindle.drill.Drill;
import dev.rekindle.drill.DrillCluster;
import dev.rekindle.drill.DrillFiles;
import dev.rekindle.drill.DrillOptions;
import dev.rekindle.drill.DrillScenario;
import dev.rekindle.drill.JunitReport;
import dev.rekindle.drill.LocalScenario;
import dev.rekindle.drill.StoreScenario;
import dev.rekindle.drill.UserBackup;
import dev.rekindle.drill.UserSnapshot;
import dev.rekindle.drill.UserSnapshotFile;
import dev.rekindle.drill.UserSnapshotScenario;
import dev.rekindle.drill.check.DataCheck;
import dev.rekindle.drill.check.DrillReport;
import dev.rekindle.drill.check.DrillStepResult;
import dev.rekindle.drill.check.HtmlReport;
import dev.rekindle.etcd.Login;
import dev.rekindle.localize.decode.UnpackedSource;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.localize.source.FileSource;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.node.controlplane.NodePrograms;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.snapshot.packed.UnpackedStream;
import dev.rekindle.source.Replay;
import dev.rekindle.source.TicketSource;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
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
            "With --from, the drill restores your snapshot or backup to a temporary etcd and compares every key. It does not write to the store."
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

    @Option(
            names = "--from",
            paramLabel = "SNAPSHOT|URL",
            description =
                    "Test this snapshot file or stored backup, without changing it. For a directory, test the backup that"
                            + " restore --latest would use.")
    private Optional<String> from = Optional.empty();

    @Mixin
    private final TrustOptions trust = new TrustOptions();

    @Mixin
    private final DecryptKeyOptions keyFiles = new DecryptKeyOptions();

    @Mixin
    private final OtherToolOptions others = new OtherToolOptions();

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
                    "Working directory; the drill deletes its files afterwards (default: the system's temporary directory).")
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
        validateOptions();

        Path dir = Files.createTempDirectory(
                work.orElse(Path.of(System.getProperty("java.io.tmpdir"))), "rekindle-drill-");
        DrillReport report;
        try (DrillScenario scenario = scenario(console, dir)) {
            boolean textOutput = console.format() == Format.TEXT;
            var printer = new ProgressPrinter(console.writer());
            if (textOutput) {
                printer.printHeader(scenario.subject());
            }
            Consumer<DrillStepResult> listener =
                    textOutput ? printer::printStep : step -> console.note(step.verdict() + ": " + step.claim());
            report = Drill.run(scenario, InstantSource.system(), listener);
        }
        write(report);
        console.result(new DrillOutput(report, reportDir.map(path -> path.resolve("report.html"))));
        if (report.exitCode() != ExitCode.DONE) {
            throw new ErrorReport(report.exitCode(), "NotProved", "the drill failed", "", "", "see the failed step")
                    .asException();
        }
    }

    private DrillScenario scenario(Console console, Path dir) throws Exception {
        try {
            return selectScenario(console, binary(console, dir), dir);
        } catch (Exception e) {
            DrillFiles.delete(dir);
            throw e;
        }
    }

    private DrillScenario selectScenario(Console console, Path binary, Path dir) throws Exception {
        List<DataCheck> checks = expected.checks(from.isPresent(), "--from");
        if (from.isPresent()) {
            return new UserSnapshotScenario(
                    binary,
                    userSnapshot(from.get(), dir, console),
                    dir,
                    new DrillOptions(
                            login(console),
                            checks,
                            apiServer.map(Path::toAbsolutePath),
                            DrillOptions.DEFAULTS.node(),
                            false),
                    version);
        }
        var workload = new DrillCluster.WorkloadSpec(keys, SEED);
        return store.isPresent()
                ? new StoreScenario(StoreArgument.parse(store.get()), binary, dir, workload, version, console)
                : new LocalScenario(binary, dir, workload, version);
    }

    private UserSnapshot userSnapshot(String name, Path dir, Console console) throws Exception {
        Optional<Replay> replay = others.increments().replay(name, Optional.empty(), trust.given(), console);
        if (replay.isPresent()) {
            Path built = dir.resolve("copy.db");
            return new UserSnapshotFile(
                    "built from " + replay.get().build(built).summary(), built, Expectations.NONE);
        }
        Optional<StoreUrl> storeUrl = storeUrl(name);
        if (storeUrl.isPresent()) {
            Optional<SnapshotSource> other = others.find(storeUrl.get(), trust, console);
            return other.isPresent()
                    ? UserSnapshotFile.fetched(storeUrl.get().toString(), other.get(), dir, Expectations.NONE)
                    : new UserBackup(storeUrl.get(), trust.and(keyFiles), dir, console);
        }
        Path file = Path.of(name);
        if (Pipes.isInput(file)) {
            SnapshotSource pipe = Pipes.source(file, console);
            return UserSnapshotFile.fetched(pipe.describe(), UnpackedSource.of(pipe), dir, Expectations.NONE);
        }
        Path manifest = file.resolveSibling(file.getFileName() + ".manifest.json");
        Expectations recorded = Expectations.NONE;
        if (Files.exists(manifest, LinkOption.NOFOLLOW_LINKS)) {
            console.note("note: the snapshot must match " + manifest + ", which was found next to it");
            recorded = TicketSource.expectations(ManifestJson.read(manifest));
        }
        String title = String.valueOf(file.getFileName());
        return isPacked(file)
                ? UserSnapshotFile.fetched(title, UnpackedSource.of(new FileSource(file)), dir, recorded)
                : new UserSnapshotFile(title, file, recorded);
    }

    /** Returns the store for a URL or local directory, or empty for a file. */
    private static Optional<StoreUrl> storeUrl(String name) throws CommandFailedException {
        if (name.isBlank() || StoreUrl.isStoreUrl(name)) {
            return Optional.of(StoreArgument.parse(name));
        }
        return Optional.of(Path.of(name)).filter(Files::isDirectory).map(CommandHints::url);
    }

    private static boolean isPacked(Path file) throws IOException {
        return Files.isRegularFile(file) && !UnpackedStream.isPlain(file);
    }

    private void validateOptions() throws CommandFailedException {
        if (keys < MIN_KEYS) {
            throw ErrorReport.usage("--keys " + keys + " is too few for a drill", "use at least " + MIN_KEYS)
                    .asException();
        }
        if (store.isPresent() && from.isPresent()) {
            throw ErrorReport.usage(
                            "--store and --from are mutually exclusive",
                            "use --store to test with a temporary etcd, or --from to test an existing backup")
                    .asException();
        }
        boolean fromStore = from.isPresent() && storeUrl(from.get()).isPresent();
        if (!fromStore && (trust.given() || keyFiles.given())) {
            throw ErrorReport.usage(
                            "--verify-key and --decrypt-key only apply to a backup in a store",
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
        return (found.isPresent() ? found : new NodePrograms(DrillOptions.DEFAULTS.node()).copy(StaticPod.ETCD, dir))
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
