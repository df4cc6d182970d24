package dev.rekindle.cli.store;

import dev.rekindle.cli.snapshot.TimeConverter;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.retention.Candidates;
import dev.rekindle.repository.retention.CandidatesFile;
import dev.rekindle.repository.retention.CopiedBackups;
import dev.rekindle.repository.retention.DeletionConfirmation;
import dev.rekindle.repository.retention.Prune;
import dev.rekindle.repository.retention.PruneReport;
import dev.rekindle.repository.retention.PruneReport.Pruned;
import dev.rekindle.repository.retention.RetentionPlan;
import dev.rekindle.repository.retention.RetentionPolicy;
import dev.rekindle.source.Source;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import dev.rekindle.source.flags.PlaceArgument;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rekindle prune}. */
@Command(
        name = "prune",
        header = "Deletes backups that are past retention, and explains each decision.",
        description = {
            "A backup is kept if any --keep rule selects it, or if limits are set and it is within all of them. Prune never deletes the newest verified backup, backups"
                    + " younger than --min-age, or objects that are not verified backups. It deletes nothing while the newest backup is not verified or"
                    + " the clocks disagree. See docs/explanation/retention.md.",
            "",
            "With --candidates, a backup is deleted only if the previous run also selected it. Without it, a single run deletes, so check with"
                    + " --dry-run first."
        },
        footer = {
            "  rekindle prune s3://backups/prod/ --keep-last 7 --keep-daily 14 --dry-run",
            "  rekindle prune s3://backups/prod/ --keep-last 7 --keep-daily 14",
            "  rekindle prune s3://backups/live/ --keep-daily 14 --window 2d",
            "  rekindle prune gs://backups/ --max-age 720h --candidates prune.json -o json"
        })
final class PruneCommand implements Subcommand {
    /** Uploads older than this are considered abandoned. */
    private static final Duration STALE_UPLOAD_AGE = Duration.ofDays(1);

    @Mixin
    private final PlaceArgument from = new PlaceArgument();

    @Mixin
    private final RetentionOptions retention = new RetentionOptions();

    @Option(
            names = "--window",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description =
                    "Shorten change logs to this time, such as 2d, but not below --min-age. One run does so, also with --candidates. By default they are kept whole, with the backups they need.")
    private Optional<Duration> window = Optional.empty();

    @Option(
            names = "--delete-log",
            description =
                    "Delete the whole change log of this directory, and release the backups that it needs. Refused if it has grown within --min-age or 10 minutes.")
    private boolean deleteLog;

    @Option(
            names = "--candidates",
            paramLabel = "FILE",
            description = "Record deletion candidates in FILE, and delete only those that two consecutive runs select.")
    private @Nullable Path candidates;

    @Option(
            names = {"--dry-run", "-n"},
            description = "Show the plan without deleting or recording anything.")
    private boolean dryRun;

    @Override
    public InterruptBehavior interruptBehavior() {
        return InterruptBehavior.CLEAN_UP;
    }

    @Override
    public void run(Console console) throws Exception {
        if (deleteLog && window.isPresent()) {
            throw ErrorReport.usage("--delete-log and --window are mutually exclusive", "pass one of them")
                    .asException();
        }
        RetentionPolicy policy = retention.policy();
        Optional<CandidatesFile> candidatesFile =
                Optional.ofNullable(candidates).map(CandidatesFile::new);
        try (var source = new Source(from.place().asDirectory(), console)) {
            ObjectStore store = source.store();
            Catalogue catalogue;
            Optional<Duration> skew;
            try (var _ = console.progress("reading manifests in " + store.location())) {
                catalogue = source.repository().catalogue();
                skew = dryRun
                        ? Optional.empty()
                        : store.probe(ObjectPrefix.ROOT).clockSkew();
            }
            DeletionConfirmation passes = candidatesFile.isPresent()
                    ? new DeletionConfirmation.TwoPasses(readCandidates(candidatesFile.get()))
                    : new DeletionConfirmation.SinglePass();
            Optional<LogPrune> logs = Optional.empty();
            if (deleteLog) {
                Duration quiet = policy.guards().minAge();
                logs = Optional.of(LogPrune.delete(store, catalogue, quiet, skew.orElse(Duration.ZERO), dryRun));
            } else if (window.isPresent()
                    && skew.orElse(Duration.ZERO)
                                    .abs()
                                    .compareTo(policy.guards().clockSkewLimit())
                            <= 0) {
                Duration kept =
                        Collections.max(List.of(window.get(), policy.guards().minAge()));
                logs = Optional.of(LogPrune.run(source.repository(), kept, dryRun, console));
            }
            Instant now = InstantSource.system().instant();
            RetentionPlan plan = CopiedBackups.plan(
                    store,
                    logs.map(LogPrune::entries).orElse(catalogue.entries()),
                    entries -> RetentionPlan.of(
                            policy,
                            entries,
                            now,
                            skew,
                            passes,
                            catalogue.history().records()));
            Optional<PruneReport> report = dryRun ? Optional.empty() : Optional.of(new Prune(store, _ -> {}).run(plan));
            if (!dryRun && candidatesFile.isPresent()) {
                candidatesFile.get().write(plan.candidates());
            }
            int swept = dryRun ? 0 : sweep(store, console);
            console.result(new PruneOutput(store.location(), plan, report, swept, logs));
            if (report.isPresent()) {
                requireComplete(report.get(), store.location());
            }
        }
    }

    /** Reads the candidates file. An unparsable file may be a backup, so the error must not suggest deleting it. */
    private static Candidates readCandidates(CandidatesFile file) throws CommandFailedException {
        try {
            return file.read();
        } catch (IOException e) {
            ErrorReport error = ErrorReports.of(e);
            throw (error.message().contains("not a list of candidates")
                            ? error.withNext("pass another file to --candidates; it is created if it does not exist")
                            : error)
                    .asException();
        }
    }

    /** Deletes abandoned uploads. A failure, such as a missing permission, does not fail the prune. */
    private static int sweep(ObjectStore store, Console console) {
        try {
            return store.sweep(ObjectPrefix.ROOT, STALE_UPLOAD_AGE);
        } catch (ObjectStoreException e) {
            console.note("note: cannot check for unfinished uploads: " + e.getMessage());
            return 0;
        }
    }

    private static void requireComplete(PruneReport report, String location) throws CommandFailedException {
        List<String> reasons = report.pruned().stream()
                .map(Pruned::outcome)
                .flatMap(outcome -> PruneOutput.reason(outcome).stream())
                .toList();
        if (!report.complete()) {
            throw new ErrorReport(
                            ExitCode.ENVIRONMENT,
                            "PruneIncomplete",
                            reasons.size() + " of " + report.pruned().size() + " could not be removed from " + location
                                    + ": " + reasons.getFirst(),
                            "",
                            "",
                            "see the table for the reasons; the next run retries")
                    .asException();
        }
    }
}
