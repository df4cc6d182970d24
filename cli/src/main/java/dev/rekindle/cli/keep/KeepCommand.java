package dev.rekindle.cli.keep;

import dev.rekindle.backup.ControlPlaneSource;
import dev.rekindle.backup.keep.AgentFiles;
import dev.rekindle.backup.keep.KeepPlan;
import dev.rekindle.cli.drill.CheckOptions;
import dev.rekindle.cli.snapshot.EtcdOptions;
import dev.rekindle.cli.snapshot.TimeConverter;
import dev.rekindle.cli.store.BackupJob;
import dev.rekindle.cli.store.BackupOptionsMixin;
import dev.rekindle.cli.store.RetentionOptions;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.SizeConverter;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.drill.check.DataCheck;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.retention.RetentionPolicy;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.timetable.Timetable;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rekindle keep}. */
@Command(
        name = "keep",
        header = "Takes backups on a schedule and prunes old ones, until it is stopped.",
        description = {
            "Meant to run on the etcd host; it needs no other service. Each backup is taken and verified as by rekindle backup. Afterwards it deletes the backups"
                    + " that rekindle prune would select twice in a row. If a backup was missed during downtime, it takes one after startup.",
            "",
            "If --endpoints lists a single member, the members of the cluster stagger their backups evenly across the schedule's interval, up to one"
                    + " hour. Failures are logged and retried; only invalid options stop the command. It logs one line per event to stdout, or with"
                    + " -o json one object per event.",
            "",
            "With --control-plane, the defaults are --schedule '17 * * * *' --keep-last 24 --keep-daily 7, and --min-free 2GiB for a directory."
                    + " With that retention, the oldest backups give way if the next one would not fit.",
            "",
            "With --sign-key, only backups with a valid signature count for the schedule, retention, the log and drills. Others are never deleted.",
            "",
            "With --continuous, it also records every change in change_log/ beside the backups, for rekindle restore --at, and takes a backup whenever"
                    + " the log needs one. In a directory, the log leaves room for the next backup and --min-free, or else a tenth of the volume up to 2GiB."
        },
        footer = {
            "  rekindle keep --control-plane",
            "  rekindle keep --endpoints http://127.0.0.1:2379 --to s3://backups/live/ --continuous --window 2d",
            "  rekindle keep --endpoints http://127.0.0.1:2379 --to file:///var/backups/ --schedule @hourly \\",
            "      --keep-last 24 --keep-daily 7 --min-free 2GiB",
            "  rekindle keep --endpoints https://10.0.0.1:2379 --cacert ca.crt --cert client.crt \\",
            "      --key client.key --to s3://backups/prod/m1/ --schedule @daily --keep-last 14 \\",
            "      --metrics-file keep.prom -o json"
        })
public final class KeepCommand implements Subcommand {
    private static final String DEFAULT_SCHEDULE = "17 * * * *";
    private static final int NODE_KEEP_LAST = 24;
    private static final int NODE_KEEP_DAILY = 7;
    static final long NODE_MIN_FREE = 2L << 30;
    private static final Duration DEFAULT_WINDOW = Duration.ofDays(2);
    private static final Duration MIN_WINDOW = Duration.ofMinutes(1);
    private static final Duration MAX_WINDOW = Duration.ofDays(35);

    @Mixin
    private final EtcdOptions etcd = new EtcdOptions();

    @Mixin
    private final BackupOptionsMixin backupOptions = new BackupOptionsMixin();

    @Option(
            names = "--verify-key",
            paramLabel = "FILE",
            description =
                    "With --sign-key: also trust this public key, such as that of the previous signing key. Can be repeated.")
    private List<Path> verifyKeys = List.of();

    @Option(
            names = "--schedule",
            paramLabel = "TIMES",
            description =
                    "A five-field cron expression such as '17 * * * *', a macro such as @hourly, or '@every 20m'. Uses the time zone of --zone."
                            + " Required without --control-plane or --continuous, which back up hourly.")
    private @Nullable String schedule;

    @Mixin
    private final RetentionOptions retention = new RetentionOptions();

    @Option(
            names = "--continuous",
            description = "Record every change between the backups, for a restore to any second.")
    private boolean continuous;

    @Option(
            names = "--window",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description =
                    "How long changes are kept, from 1m to 35d (default with --continuous: 2d). Without --continuous, it lets an earlier log age out.")
    private @Nullable Duration window;

    @Option(
            names = "--drill",
            paramLabel = "TIMES",
            description =
                    "For file:/// stores: restore the newest backup into a temporary etcd, at once and then at these times, such as @weekly.")
    private @Nullable String drill;

    @Mixin
    private final CheckOptions expected = new CheckOptions();

    @Option(
            names = "--min-free",
            paramLabel = "SIZE",
            converter = SizeConverter.class,
            description =
                    "For file:/// stores: do not start a backup that would leave less than SIZE free, such as 2GiB. Retention runs first.")
    private @Nullable Long minFree;

    @Option(
            names = "--metrics-file",
            paramLabel = "FILE",
            description =
                    "Write metrics for the textfile collector of the Prometheus node exporter, which reads *.prom files.")
    private @Nullable Path metrics;

    @Option(
            names = "--leave-program",
            paramLabel = "DIR",
            description =
                    "For the container image: copy this program to DIR, so that DIR/rekindle restores the node without the image.")
    private @Nullable Path programCopy;

    @Option(
            names = "--with-agent",
            description =
                    "For the DaemonSet: follow the schedule and the requests that its agent writes to the node's backup directory.")
    private boolean withAgent;

    private volatile @Nullable BackupLoop loop;

    @Override
    public boolean flushOnSignal() {
        BackupLoop running = loop;
        return running == null || running.flush().isEmpty();
    }

    @Override
    public InterruptBehavior interruptBehavior() {
        return InterruptBehavior.CLEAN_UP;
    }

    @Override
    public void run(Console console) throws Exception {
        Timetable timetable = timetable();
        Optional<Duration> logWindow = logWindow();
        if (!verifyKeys.isEmpty() && backupOptions.signer().isEmpty()) {
            throw ErrorReport.usage("--verify-key requires --sign-key", "add it, or no new backup would be trusted")
                    .asException();
        }
        BackupJob job = backupOptions.job(etcd, console);
        StoreUrl url = job.url();
        InstantSource clock = InstantSource.system();
        RetentionPolicy policy = retention.policy();
        // With an agent, nothing is deleted before the cluster's schedule is known.
        if (job.node().isPresent() && !withAgent && policy.removesNothing()) {
            policy = policy.with(new RetentionPolicy.Keep(NODE_KEEP_LAST, 0, NODE_KEEP_DAILY, 0, 0, retention.zone()))
                    .makesRoom(true);
        }
        FreeSpaceCheck freeSpace = freeSpaceCheck(url);
        if (programCopy != null) {
            ProgramCopy.leave(programCopy, freeSpace, console);
        }
        var task = new KeepTask(
                job,
                backupOptions,
                timetable,
                freeSpace,
                policy,
                Optional.ofNullable(metrics).map(file -> new MetricsFile(file, url.toString())),
                agentFiles(job),
                continuous,
                logWindow,
                verifyKeys);
        try (var drills = new KeepDrills(task, drills(url), console, clock)) {
            drills.start();
            var running = new BackupLoop(task, console, clock);
            loop = running;
            running.run();
        }
    }

    private Optional<KeepPlan.Drills> drills(StoreUrl url) throws CommandFailedException {
        List<DataCheck> checks = expected.checks(drill != null, "--drill");
        if (drill == null) {
            return Optional.empty();
        }
        if (url.scheme() != StoreUrl.Scheme.FILE) {
            throw ErrorReport.usage(
                            "--drill requires a file:/// store",
                            "for a bucket, run rekindle drill --from URL periodically")
                    .asException();
        }
        try {
            var _ = Timetable.of(drill, retention.zone());
        } catch (IllegalArgumentException e) {
            throw ErrorReport.usage("--drill: " + e.getMessage(), "for example, use --drill @weekly")
                    .asException();
        }
        return Optional.of(new KeepPlan.Drills(drill, retention.zone(), checks));
    }

    private Optional<Duration> logWindow() throws CommandFailedException {
        if (window == null) {
            return continuous ? Optional.of(DEFAULT_WINDOW) : Optional.empty();
        }
        if (window.compareTo(MIN_WINDOW) < 0 || window.compareTo(MAX_WINDOW) > 0) {
            throw ErrorReport.usage("--window must be from 1m to 35d", "for example, use --window 2d")
                    .asException();
        }
        return Optional.of(window);
    }

    private Optional<AgentFiles> agentFiles(BackupJob job) throws CommandFailedException {
        if (withAgent && job.node().filter(ControlPlaneSource::isStoreOnNode).isEmpty()) {
            throw ErrorReport.usage(
                            "--with-agent needs --control-plane and the node's own directory", "omit it, or omit --to")
                    .asException();
        }
        return withAgent ? Optional.of(new AgentFiles(Path.of(job.url().path()))) : Optional.empty();
    }

    private Timetable timetable() throws CommandFailedException {
        if (schedule == null && !continuous && !backupOptions.isControlPlane()) {
            throw ErrorReport.usage("missing required option: '--schedule=TIMES'", "see rekindle keep --help")
                    .asException();
        }
        try {
            return Timetable.of(schedule == null ? DEFAULT_SCHEDULE : schedule, retention.zone());
        } catch (IllegalArgumentException e) {
            ErrorReport error = ErrorReport.of(ExitCode.USAGE, Reason.BAD_REQUEST.toString(), "--" + e.getMessage());
            throw (error.next().isEmpty()
                            ? error.withNext("for example, use --schedule '17 * * * *' for hourly backups")
                            : error)
                    .asException();
        }
    }

    private FreeSpaceCheck freeSpaceCheck(StoreUrl url) throws CommandFailedException {
        if (minFree == null) {
            return backupOptions.isControlPlane() && url.scheme() == StoreUrl.Scheme.FILE
                    ? FreeSpaceCheck.of(Path.of(url.path()), NODE_MIN_FREE)
                    : FreeSpaceCheck.DISABLED;
        }
        if (url.scheme() != StoreUrl.Scheme.FILE) {
            throw ErrorReport.usage(
                            "--min-free requires a file:/// store, and " + url + " is not one",
                            "omit it, or use --to file:///var/lib/rekindle/")
                    .asException();
        }
        return FreeSpaceCheck.of(Path.of(url.path()), minFree);
    }
}
